package org.candour.deploy;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Optional;
import org.candour.deploy.settings.CannotStart;
import org.candour.deploy.settings.Settings;

/**
 * The IP address and port that the service binds to. Defaults to loopback unless {@code
 * candour.address} names another address ({@code 0.0.0.0} for all). TLS is left to the reverse
 * proxy.
 */
record Listening(String address, int port) {
  private static final String THIS_COMPUTER = "127.0.0.1";
  private static final String PORT = "candour.port";
  private static final String METRICS = "candour.metrics.";

  static Listening by(Settings settings) throws CannotStart {
    Listening listening =
        new Listening(
            settings.find("candour.address").orElse(THIS_COMPUTER), settings.port(PORT, 8080));
    listening.refuseIfTaken(PORT);
    return listening;
  }

  /**
   * Returns the metrics address, if configured. Metrics are unauthenticated, so it must be
   * loopback, or a private address when the service is behind a proxy; without a proxy, users reach
   * this host directly.
   */
  static Optional<Listening> ofMetrics(Settings settings, Listening service) throws CannotStart {
    if (settings.find(METRICS + "address").isPresent()) {
      settings.require(METRICS + "port", METRICS + "address");
    } else if (settings.find(METRICS + "port").isEmpty()) {
      return Optional.empty();
    }
    Listening its =
        new Listening(
            settings.find(METRICS + "address").orElse(THIS_COMPUTER),
            settings.port(METRICS + "port", 0));
    if (its.port == service.port) {
      throw new CannotStart(
          METRICS + "port must be another port than " + PORT + ", which people reach.");
    }
    if (!its.isInside(settings.publicAddress().isPresent())) {
      throw new CannotStart(
          METRICS
              + "address must be 127.0.0.1 or, where a proxy stands in front"
              + " (candour.address.public), one address of a private network. Anybody who reaches"
              + " it can read the metrics. It is \""
              + its.address
              + "\".");
    }
    its.refuseIfTaken(METRICS + "port");
    return Optional.of(its);
  }

  /**
   * Returns whether this is a loopback address or, behind a proxy, a private one. Host names are
   * rejected because DNS can change.
   */
  boolean isInside(boolean behindProxy) throws CannotStart {
    if (!address.matches("[0-9.]+|[0-9A-Fa-f:]*:[0-9A-Fa-f:.]*")) {
      return false;
    }
    try {
      InetAddress its = InetAddress.getByName(address);
      boolean unique = its instanceof Inet6Address && (its.getAddress()[0] & 0xfe) == 0xfc;
      return its.isLoopbackAddress() || (behindProxy && (its.isSiteLocalAddress() || unique));
    } catch (UnknownHostException e) {
      throw new CannotStart(METRICS + "address is no address: " + address + ".", e);
    }
  }

  /** Returns the metrics address and port as application properties. */
  Map<String, String> forTheMetrics() {
    return Map.of(METRICS + "address", address, METRICS + "port", Integer.toString(port));
  }

  /** Returns the URL of a path as reached from this host. */
  URI at(String path) {
    return URI.create(
        "http://" + (address.equals("0.0.0.0") ? "127.0.0.1" : address) + ":" + port + path);
  }

  private void refuseIfTaken(String setting) throws CannotStart {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getByName(address), port));
    } catch (IOException e) {
      throw taken(e, setting);
    }
  }

  /** Creates the startup error for a failed bind. */
  CannotStart taken(IOException why) {
    return taken(why, PORT);
  }

  private CannotStart taken(IOException why, String setting) {
    return new CannotStart(
        "Candour cannot listen on "
            + address
            + " port "
            + port
            + ": "
            + why.getMessage()
            + ". Stop what uses it, or set "
            + setting
            + " to another port.",
        why);
  }
}
