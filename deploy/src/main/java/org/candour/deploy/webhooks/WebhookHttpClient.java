package org.candour.deploy.webhooks;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.candour.application.webhooks.SsrfGuard;

/**
 * A minimal HTTP client that posts a webhook.
 *
 * <p>Connects to the IP address that passed the SSRF check. The JDK clients resolve the host again,
 * which allows DNS rebinding. Reads only the response status and follows no redirects.
 *
 * @param timeout the overall timeout
 */
record WebhookHttpClient(SsrfGuard guard, SSLSocketFactory tls, Duration timeout) {
  private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})( .*)?");
  private static final int LONGEST_LINE = 8_192;
  private static final int FINAL = 200;
  private static final int HTTPS = 443;
  private static final int HTTP = 80;

  /** Thrown, before anything is sent, when the host resolves to a private address. */
  static final class PrivateAddressException extends IOException {
    private static final long serialVersionUID = 1L;

    PrivateAddressException() {
      super("Private address refused by the SSRF guard");
    }
  }

  /**
   * Sends the request and returns the response status.
   *
   * @throws PrivateAddressException if the SSRF check rejects the host
   * @throws IOException if no response was received
   */
  int post(URI to, Map<String, String> headers, String body) throws IOException {
    long until = System.nanoTime() + timeout.toNanos();
    try (Socket plain = connect(to, until);
        Socket socket = isEncrypted(to) ? startTls(plain, to, until) : plain) {
      byte[] content = body.getBytes(StandardCharsets.UTF_8);
      ByteArrayOutputStream all = new ByteArrayOutputStream();
      all.writeBytes(head(to, headers, content.length).getBytes(StandardCharsets.US_ASCII));
      all.writeBytes(content);
      socket.getOutputStream().write(all.toByteArray());
      socket.getOutputStream().flush();
      return status(socket, until);
    }
  }

  private static boolean isEncrypted(URI to) {
    return "https".equalsIgnoreCase(to.getScheme());
  }

  private static int port(URI to) {
    return to.getPort() >= 0 ? to.getPort() : isEncrypted(to) ? HTTPS : HTTP;
  }

  private Socket connect(URI to, long until) throws IOException {
    InetAddress[] all = InetAddress.getAllByName(to.getHost());
    for (InetAddress address : all) {
      if (guard.refuses(to.getHost(), address)) {
        throw new PrivateAddressException();
      }
    }
    IOException lastFailure = new IOException("Host has no IP address");
    for (InetAddress address : all) {
      Socket socket = new Socket(Proxy.NO_PROXY);
      try {
        socket.connect(new InetSocketAddress(address, port(to)), remainingMillis(until));
        return socket;
      } catch (IOException e) {
        socket.close();
        lastFailure = e;
      }
    }
    throw lastFailure;
  }

  /** Starts TLS and verifies the certificate against the webhook's host name. */
  private Socket startTls(Socket plain, URI to, long until) throws IOException {
    plain.setSoTimeout(remainingMillis(until));
    SSLSocket socket = (SSLSocket) tls.createSocket(plain, to.getHost(), port(to), true);
    SSLParameters strict = socket.getSSLParameters();
    strict.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(strict);
    socket.startHandshake();
    return socket;
  }

  private static String head(URI to, Map<String, String> headers, int length) {
    URI plain = URI.create(to.toASCIIString());
    String path =
        plain.getRawPath() == null || plain.getRawPath().isEmpty() ? "/" : plain.getRawPath();
    StringBuilder head = new StringBuilder("POST ").append(path);
    if (plain.getRawQuery() != null) {
      head.append('?').append(plain.getRawQuery());
    }
    head.append(" HTTP/1.1\r\nHost: ").append(plain.getHost());
    if (plain.getPort() >= 0) {
      head.append(':').append(plain.getPort());
    }
    head.append("\r\nUser-Agent: Candour\r\nContent-Type: application/json\r\nContent-Length: ");
    head.append(length).append("\r\nConnection: close\r\n");
    headers.forEach((name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
    return head.append("\r\n").toString();
  }

  /** Reads the final status, skipping interim 1xx responses. */
  private static int status(Socket socket, long until) throws IOException {
    while (true) {
      Matcher status = STATUS.matcher(line(socket, until));
      if (!status.matches()) {
        throw new IOException("Response is not HTTP");
      }
      int code = Integer.parseInt(status.group(1));
      if (code >= FINAL) {
        return code;
      }
      while (!line(socket, until).isEmpty()) {
        // discard the interim response's headers
      }
    }
  }

  private static String line(Socket socket, long until) throws IOException {
    InputStream in = socket.getInputStream();
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    while (line.size() < LONGEST_LINE) {
      socket.setSoTimeout(remainingMillis(until));
      int nextByte = in.read();
      if (nextByte < 0) {
        throw new IOException("Truncated response");
      }
      if (nextByte == '\n') {
        return line.toString(StandardCharsets.ISO_8859_1).replaceFirst("\r$", "");
      }
      line.write(nextByte);
    }
    throw new IOException("Response line too long");
  }

  /**
   * Returns the milliseconds until the overall deadline, so that a server that responds byte by
   * byte cannot stall delivery.
   */
  private static int remainingMillis(long until) throws SocketTimeoutException {
    long left = Duration.ofNanos(until - System.nanoTime()).toMillis();
    if (left <= 0) {
      throw new SocketTimeoutException("Request timed out");
    }
    return (int) left;
  }
}
