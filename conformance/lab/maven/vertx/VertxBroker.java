import io.vertx.core.Vertx;
import io.vertx.ext.stomp.StompServer;
import io.vertx.ext.stomp.StompServerHandler;

/** Vert.x's STOMP server with its defaults. The arguments are host and port. */
public final class VertxBroker {
  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    StompServer.create(vertx)
        .handler(StompServerHandler.create(vertx))
        .listen(Integer.parseInt(args[1]), args[0])
        .onFailure(cause -> {
          cause.printStackTrace();
          System.exit(1);
        });
  }
}
