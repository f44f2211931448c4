package org.candour.deploy.check;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import javax.net.ssl.SSLException;

/** Requests a static file at the public URL, which tries DNS, the certificate and the proxy. */
public final class PublicAddressCheck {
  private static final int TIMEOUT_MILLIS = 10_000;

  private PublicAddressCheck() {}

  /**
   * Tries the address.
   *
   * @param serviceIsRunning if false, no answer is expected yet, so a fault is only a warning
   */
  public static CheckResult run(URI address, boolean serviceIsRunning) {
    CheckResult result = request(address);
    return result.failed() && !serviceIsRunning
        ? CheckResult.warning(
            "The service is not running on this data directory, so check again once it is. "
                + result.message())
        : result;
  }

  private static CheckResult request(URI address) {
    try {
      HttpURLConnection connection =
          (HttpURLConnection) address.resolve("/static/app.js").toURL().openConnection();
      connection.setConnectTimeout(TIMEOUT_MILLIS);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      connection.setInstanceFollowRedirects(false);
      try {
        int status = connection.getResponseCode();
        boolean fromCandour = connection.getHeaderField("X-Request-Id") != null;
        return status == HttpURLConnection.HTTP_OK && fromCandour
            ? CheckResult.ok("Candour answers at " + address + ".")
            : CheckResult.failure(
                "%s answers with status %d%s. Check that the proxy forwards to candour.address and candour.port."
                    .formatted(address, status, fromCandour ? "" : ", but not from Candour"));
      } finally {
        connection.disconnect();
      }
    } catch (SSLException e) {
      return CheckResult.failure(
          "TLS to " + address + " failed",
          e,
          "Check the name, dates and chain of the proxy's certificate. Add a private CA to Java's trust store.");
    } catch (IOException e) {
      return CheckResult.failure(
          address + " does not answer", e, "Check candour.address.public, DNS and the proxy.");
    }
  }
}
