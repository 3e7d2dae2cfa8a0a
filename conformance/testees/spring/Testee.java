import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.springframework.core.SpringVersion;
import org.springframework.messaging.simp.stomp.StompCommand;
import org.springframework.messaging.simp.stomp.StompFrameHandler;
import org.springframework.messaging.simp.stomp.StompHeaders;
import org.springframework.messaging.simp.stomp.StompSession;
import org.springframework.messaging.simp.stomp.StompSessionHandlerAdapter;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.util.MimeTypeUtils;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.messaging.WebSocketStompClient;

/**
 * Testee for Spring's WebSocketStompClient: carries out the orders of Assay with the library, see spec/testee.md. The control
 * connection is written by hand, over TCP. One instance is one connection under test.
 */
public final class Testee extends StompSessionHandlerAdapter {
    private static final List<String> CAN = List.of(
        "receipt nack beats binary headers ack-mode error-event closed-event choose-version choose-id habit forward 1.1 1.2".split(" "));
    private static final JsonMapper JSON = JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();
    private static final ThreadPoolTaskScheduler SCHEDULER = new ThreadPoolTaskScheduler();

    private final BlockingQueue<Map<String, Object>> events = new LinkedBlockingQueue<>();
    private final CompletableFuture<StompHeaders> connected = new CompletableFuture<>();
    private final List<Message> messages = new ArrayList<>();
    private final Map<String, StompSession.Subscription> subscriptions = new HashMap<>();
    private volatile StompSession session;
    private volatile JsonNode habit = JSON.createArrayNode();

    private record Message(StompHeaders headers, Object payload) {}

    @Override
    public void afterConnected(StompSession opened, StompHeaders headers) {
        session = opened;
        connected.complete(headers);
    }

    @Override
    public Class<?> getPayloadType(StompHeaders headers) {
        return byte[].class;
    }

    /** The session's own handler gets the ERROR frames. */
    @Override
    public void handleFrame(StompHeaders headers, Object payload) {
        events.add(event("error", headers, payload));
        connected.completeExceptionally(new IOException("ERROR: " + headers.getFirst("message")));
    }

    @Override
    public void handleException(StompSession s, StompCommand command, StompHeaders headers, byte[] payload, Throwable e) {
        handleTransportError(s, e);
    }

    @Override
    public void handleTransportError(StompSession s, Throwable e) {
        events.add(Map.of("event", "closed", "reason", e.toString()));
        connected.completeExceptionally(e);
    }

    private static Map<String, Object> event(String kind, StompHeaders headers, Object payload) {
        byte[] body = payload == null ? new byte[0] : (byte[]) payload;
        Map<String, Object> event = new HashMap<>(Map.of("event", kind, "headers", headers.toSingleValueMap()));
        if (body.length <= 65536) {
            event.put("body", body);
            return event;
        }
        try {
            event.putAll(Map.of("size", body.length, "sha256", HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(body))));
        } catch (java.security.NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
        return event;
    }

    private Map<String, Object> connect(JsonNode order) throws Exception {
        WebSocketStompClient client = new WebSocketStompClient(new StandardWebSocketClient());
        client.setTaskScheduler(SCHEDULER); // heart-beats and receipts need one
        StompHeaders headers = new StompHeaders();
        headers.setHost("assay");
        if (order.has("beats")) headers.setHeartbeat(new long[] {order.get("beats").get(0).asLong(), order.get("beats").get(1).asLong()});
        if (order.has("login")) headers.setLogin(order.get("login").asText());
        if (order.has("passcode")) headers.setPasscode(order.get("passcode").asText());
        if (!order.get("version").asText().equals("default")) headers.setAcceptVersion(order.get("version").asText());
        client.connectAsync(URI.create(System.getenv("ASSAY_URL")), null, headers, this);
        String version = connected.get(order.get("wait").asLong(), TimeUnit.MILLISECONDS).getFirst("version");
        return version == null ? Map.of() : Map.of("version", version);
    }

    private void send(JsonNode order, StompHeaders headers) {
        byte[] once = Base64.getDecoder().decode(order.path("body").asText());
        byte[] body = new byte[order.path("size").asInt(once.length)];
        for (int i = 0; i < body.length; i++) body[i] = once[i % once.length];
        order.path("headers").properties().forEach(h -> headers.set(h.getKey(), h.getValue().asText()));
        // By this content type the library chooses a binary WebSocket message.
        if (!order.path("text").asBoolean() && !headers.containsKey("content-type")) headers.setContentType(MimeTypeUtils.APPLICATION_OCTET_STREAM);
        watch(session.send(headers, body));
    }

    private void subscribe(JsonNode order, StompHeaders headers) {
        headers.setId(order.get("id").asText());
        headers.setAck(order.path("ack").asText("auto"));
        StompSession.Subscription subscription = session.subscribe(headers, new StompFrameHandler() {
            @Override
            public Class<?> getPayloadType(StompHeaders frame) {
                return byte[].class;
            }

            @Override
            public void handleFrame(StompHeaders frame, Object payload) {
                Map<String, Object> event = event("message", frame, payload);
                synchronized (messages) {
                    messages.add(new Message(frame, payload));
                    event.put("message", messages.size());
                }
                events.add(event);
                followHabit((int) event.get("message"));
            }
        });
        subscriptions.put(headers.getId(), subscription);
        watch(subscription);
    }

    private void watch(StompSession.Receiptable frame) {
        String id = frame.getReceiptId();
        if (id != null) frame.addReceiptTask(() -> events.add(Map.of("event", "receipt", "id", id)));
    }

    private void followHabit(int message) {
        for (JsonNode order : habit) {
            try {
                carryOut(order.<ObjectNode>deepCopy().put("message", message));
            } catch (Exception e) {
                events.add(Map.of("event", "refused", "reason", e.toString()));
            }
        }
    }

    private Message messageOf(JsonNode order) {
        synchronized (messages) {
            return messages.get(order.get("message").asInt() - 1);
        }
    }

    /** The library takes the destination only as a header, and the headers that it hands over cannot be changed. */
    private void forward(JsonNode order) throws IOException {
        Message message = messageOf(order);
        StompHeaders headers = new StompHeaders();
        headers.addAll(message.headers());
        headers.setDestination(order.get("destination").asText());
        session.send(headers, order.has("body") ? order.get("body").binaryValue() : message.payload());
    }

    private void acknowledge(JsonNode order) {
        StompHeaders message = messageOf(order).headers();
        boolean consumed = order.get("do").asText().equals("ack");
        if ("1.1".equals(connected.join().getFirst("version"))) {
            // The short form has no subscription header; the library offers this one for other headers.
            StompHeaders headers = new StompHeaders();
            headers.setMessageId(message.getMessageId());
            headers.setSubscription(message.getSubscription());
            session.acknowledge(headers, consumed);
        } else {
            session.acknowledge(message.getAck(), consumed);
        }
    }

    private Map<String, Object> carryOut(JsonNode order) throws Exception {
        StompHeaders headers = new StompHeaders();
        if (order.has("destination")) headers.setDestination(order.get("destination").asText());
        if (order.path("receipt").asBoolean()) headers.setReceipt("receipt-" + order.get("n"));
        switch (order.get("do").asText()) {
            case "hello":
                return Map.of("library", "Spring WebSocketStompClient", "version", SpringVersion.getVersion(), "language", "Java", "can", CAN);
            case "connect":
                return connect(order);
            case "receive":
                Map<String, Object> event = events.poll(order.get("wait").asLong(), TimeUnit.MILLISECONDS);
                return event == null ? Map.of("event", "none") : event;
            case "habit": habit = order.get("each"); break;
            case "block": Thread.sleep(order.get("wait").asLong()); break;
            case "forward": forward(order); break;
            case "send": send(order, headers); break;
            case "subscribe": subscribe(order, headers); break;
            case "unsubscribe": subscriptions.get(order.get("id").asText()).unsubscribe(); break;
            case "ack", "nack": acknowledge(order); break;
            case "disconnect": session.disconnect(); break;
            default: return Map.of("unsupported", "the library has no call for " + order.get("do").asText());
        }
        return Map.of();
    }

    private static void write(Socket control, String frame) throws IOException {
        control.getOutputStream().write((frame + "\0").getBytes(StandardCharsets.US_ASCII));
    }

    public static void main(String[] args) throws IOException {
        SCHEDULER.initialize();
        // Assay times the answer to hello, and would stretch its deadlines by the loading of these classes.
        JSON.writeValueAsString(new HashMap<>(Map.of("n", JSON.readTree("{\"n\":1}").get("n"), "can", CAN, "version", SpringVersion.getVersion())));
        try (Socket control = new Socket(System.getenv("ASSAY_HOST"), Integer.parseInt(System.getenv("ASSAY_PORT")))) {
            InputStream in = new BufferedInputStream(control.getInputStream());
            write(control, "CONNECT\naccept-version:1.2\nhost:assay\nlogin:assay\npasscode:assay\nheart-beat:0,0\n\n");
            Testee subject = new Testee();
            ByteArrayOutputStream frame = new ByteArrayOutputStream();
            // Orders are ASCII on one line, so the first NUL ends a frame.
            for (int c; (c = in.read()) >= 0; ) {
                if (c != 0) {
                    frame.write(c);
                    continue;
                }
                String text = frame.toString(StandardCharsets.US_ASCII).trim();
                frame.reset();
                if (text.startsWith("CONNECTED")) write(control, "SUBSCRIBE\nid:orders\ndestination:/assay/orders\nack:auto\n\n");
                if (!text.startsWith("MESSAGE")) continue;
                JsonNode order = JSON.readTree(text.substring(text.indexOf("\n\n")));
                if (order.get("do").asText().equals("connect")) subject = new Testee();
                Map<String, Object> report = new HashMap<>(Map.of("n", order.get("n")));
                try {
                    report.putAll(subject.carryOut(order));
                } catch (Exception e) {
                    report.put("error", e.toString());
                }
                write(control, "SEND\ndestination:/assay/reports\n\n" + JSON.writeValueAsString(report));
            }
        } finally {
            SCHEDULER.shutdown();
        }
        System.exit(0); // the library's threads would hold the process
    }
}
