import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** Spring's SseEmitter as applications commonly use it: ids, no replay, one loop over the subscribers. */
@RestController
@EnableAutoConfiguration
public class SpringEvents {
  private final List<SseEmitter> emitters = new CopyOnWriteArrayList<>();
  private long id;

  public static void main(String[] args) {
    SpringApplication.run(SpringEvents.class, args);
  }

  @GetMapping("/events")
  SseEmitter events() {
    SseEmitter emitter = new SseEmitter(0L);
    emitters.add(emitter);
    return emitter;
  }

  @PostMapping("/publish")
  synchronized void publish(@RequestBody Map<String, String> body) {
    id++;
    for (SseEmitter emitter : emitters) {
      try {
        emitter.send(SseEmitter.event().id(Long.toString(id)).data(body.get("text")));
      } catch (IOException | IllegalStateException gone) {
        emitters.remove(emitter);
      }
    }
  }
}
