package org.candour.deploy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.candour.deploy.settings.StartupException;

/**
 * What the application server needs from the host, checked first so that a failure has a remedy.
 */
final class HostChecks {
  private static final String TRUST_STORE = "javax.net.ssl.trustStore";

  private HostChecks() {}

  static void requireHostName() throws StartupException {
    try {
      var unused = InetAddress.getLocalHost();
    } catch (UnknownHostException e) {
      throw new StartupException(
          "This host's own name does not resolve ("
              + e.getMessage()
              + "). Add it to /etc/hosts, after 127.0.0.1.",
          e);
    }
  }

  /** Without this, the application server substitutes its own, outdated, certificates. */
  static void useJavaTrustStore() {
    Path certificates = Path.of(System.getProperty("java.home"), "lib", "security", "cacerts");
    if (System.getProperty(TRUST_STORE) == null && Files.isReadable(certificates)) {
      System.setProperty(TRUST_STORE, certificates.toString());
    }
  }
}
