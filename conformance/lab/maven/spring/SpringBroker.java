import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.MessageDeliveryException;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.simp.stomp.StompHeaderAccessor;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/** Spring's simple broker with its defaults. The system property "login" picks what a client must show. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableWebSocketMessageBroker
public class SpringBroker implements WebSocketMessageBrokerConfigurer {
  private static final String LOGIN = System.getProperty("login", "");
  private static final boolean ORDERED = Boolean.getBoolean("ordered");
  private static final String TOKEN = "lab-token-4f9a2c";
  private static final String ORIGIN = "https://app.example";

  public static void main(String[] args) {
    SpringApplication.run(SpringBroker.class, args);
  }

  @Override
  public void registerStompEndpoints(StompEndpointRegistry registry) {
    registry.addEndpoint("/ws").setAllowedOrigins(ORIGIN);
    registry.addEndpoint("/sockjs").withSockJS();
    registry.setPreserveReceiveOrder(ORDERED);
  }

  @Override
  public void configureMessageBroker(MessageBrokerRegistry registry) {
    registry.enableSimpleBroker("/topic", "/queue");
    registry.setPreservePublishOrder(ORDERED);
  }

  @Bean
  Filter handshakeLogin() {
    return (request, response, chain) -> {
      HttpServletRequest http = (HttpServletRequest) request;
      boolean allowed = switch (LOGIN) {
        case "bearer" -> ("Bearer " + TOKEN).equals(http.getHeader("Authorization"));
        case "cookie" -> ("SESSION=" + TOKEN).equals(http.getHeader("Cookie"));
        case "origin" -> ORIGIN.equals(http.getHeader("Origin"));
        default -> true;
      };
      if (allowed) {
        chain.doFilter(request, response);
      } else {
        ((HttpServletResponse) response).setStatus(LOGIN.equals("origin") ? 403 : 401);
      }
    };
  }

  @Override
  public void configureClientInboundChannel(ChannelRegistration registration) {
    if (!LOGIN.equals("token")) {
      return;
    }
    registration.interceptors(new ChannelInterceptor() {
      @Override
      public Message<?> preSend(Message<?> message, MessageChannel channel) {
        StompHeaderAccessor frame = StompHeaderAccessor.wrap(message);
        if (frame.getMessageType() == SimpMessageType.CONNECT && !TOKEN.equals(frame.getFirstNativeHeader("token"))) {
          throw new MessageDeliveryException("no valid token");
        }
        return message;
      }
    });
  }
}
