package org.candour.deploy;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import org.candour.deploy.settings.StartupException;

/**
 * What the application server needs from the host, checked first so that a failure has a remedy.
 */
final class HostChecks {
  private static final String TRUST_STORE = "javax.net.ssl.trustStore";
  private static final String PASSWORD = TRUST_STORE + "Password";
  private static final String DEFAULT_PASSWORD = "changeit";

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

  /**
   * Gives commands the password with which the application server opens an operator's trust store.
   * Without one, a store in keytool's default format appears empty.
   */
  static void unlockTrustStore() {
    String file = System.getProperty(TRUST_STORE);
    if (file != null && System.getProperty(PASSWORD) == null && hasDefaultPassword(file)) {
      System.setProperty(PASSWORD, DEFAULT_PASSWORD);
    }
  }

  private static boolean hasDefaultPassword(String trustStore) {
    try {
      return KeyStore.getInstance(new File(trustStore), DEFAULT_PASSWORD.toCharArray()).size() > 0;
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      return false;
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
