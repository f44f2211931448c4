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
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/**
 * The IP address and port that the service binds to. Defaults to loopback unless {@code
 * candour.address} names another address ({@code 0.0.0.0} for all). TLS is left to the reverse
 * proxy.
 */
record ListenAddress(String address, int port) {
  private static final String LOOPBACK = "127.0.0.1";
  private static final String PORT = "candour.port";
  private static final String METRICS = "candour.metrics.";

  static ListenAddress fromSettings(LauncherSettings settings) throws StartupException {
    ListenAddress listening =
        new ListenAddress(
            settings.find("candour.address").orElse(LOOPBACK), settings.port(PORT, 8080));
    listening.requirePortFree(PORT);
    return listening;
  }

  /**
   * Returns the metrics address, if configured. Metrics are unauthenticated, so it must be
   * loopback, or a private address when the service is behind a proxy; without a proxy, users reach
   * this host directly. A container does not know its own address, so it may ask for all of them.
   */
  static Optional<ListenAddress> ofMetrics(LauncherSettings settings, ListenAddress service)
      throws StartupException {
    if (settings.find(METRICS + "address").isPresent()) {
      settings.require(METRICS + "port", METRICS + "address");
    } else if (settings.find(METRICS + "port").isEmpty()) {
      return Optional.empty();
    }
    ListenAddress listenAddress =
        new ListenAddress(
            settings.find(METRICS + "address").orElse(LOOPBACK),
            settings.port(METRICS + "port", 0));
    if (listenAddress.port == service.port) {
      throw new StartupException(
          METRICS + "port must differ from " + PORT + ", the application port.");
    }
    if (!listenAddress.address.equals("0.0.0.0")
        && !listenAddress.isPrivate(settings.publicAddress().isPresent())) {
      throw new StartupException(
          METRICS
              + "address must be 127.0.0.1, 0.0.0.0 in a container or, behind a reverse proxy"
              + " (candour.address.public), a private IP address, because the metrics"
              + " endpoint has no authentication. It is \""
              + listenAddress.address
              + "\".");
    }
    listenAddress.requirePortFree(METRICS + "port");
    return Optional.of(listenAddress);
  }

  /**
   * Returns whether this is a loopback address or, behind a proxy, a private one. Host names are
   * rejected because DNS can change.
   */
  boolean isPrivate(boolean behindProxy) throws StartupException {
    if (!address.matches("[0-9.]+|[0-9A-Fa-f:]*:[0-9A-Fa-f:.]*")) {
      return false;
    }
    try {
      InetAddress ip = InetAddress.getByName(address);
      boolean unique = ip instanceof Inet6Address && (ip.getAddress()[0] & 0xfe) == 0xfc;
      byte[] bytes = ip.getAddress();
      boolean shared =
          bytes.length == 4 && bytes[0] == 100 && (bytes[1] & 0xc0) == 0x40; // 100.64.0.0/10
      return ip.isLoopbackAddress()
          || (behindProxy && (ip.isSiteLocalAddress() || unique || shared));
    } catch (UnknownHostException e) {
      throw new StartupException(
          METRICS + "address is not a valid IP address: " + address + ".", e);
    }
  }

  /** Returns the metrics address and port as application properties. */
  Map<String, String> metricsProperties() {
    return Map.of(METRICS + "address", address, METRICS + "port", Integer.toString(port));
  }

  /** Returns the URL of a path as reached from this host. */
  URI url(String path) {
    return URI.create(
        "http://" + (address.equals("0.0.0.0") ? "127.0.0.1" : address) + ":" + port + path);
  }

  private void requirePortFree(String setting) throws StartupException {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getByName(address), port));
    } catch (IOException e) {
      throw bindFailure(e, setting);
    }
  }

  /** Creates the startup error for a failed bind. */
  StartupException bindFailure(IOException why) {
    return bindFailure(why, PORT);
  }

  private StartupException bindFailure(IOException why, String setting) {
    return new StartupException(
        "Candour cannot listen on "
            + address
            + " port "
            + port
            + ": "
            + why.getMessage()
            + ". Stop the process that uses the port, or set "
            + setting
            + " to another port.",
        why);
  }
}
