package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import org.candour.persistence.jpa.JdbcUrl;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An application server sets its own key store for the whole process. A MySQL server that uses TLS
 * requests a client certificate and closes the connection if it does not recognise it. A server
 * without TLS, such as the embedded test server, requests none.
 */
@OnDatabase
@DisplayName("With the application server's key store in the process")
class KeyStoreTest {
  private static final String STORE = "javax.net.ssl.keyStore";
  private static final String PASSWORD = "javax.net.ssl.keyStorePassword";

  @BeforeAll
  static void installKeyStore(@TempDir Path folder) throws Exception {
    String store = folder.resolve("server.p12").toString();
    Process keytool =
        new ProcessBuilder(
                (Path.of(System.getProperty("java.home"), "bin", "keytool")
                        + " -genkeypair -alias s1as -keyalg EC -dname CN=localhost -storepass"
                        + " changeit -keystore "
                        + store)
                    .split(" "))
            .inheritIO()
            .start();
    assertEquals(0, keytool.waitFor());
    System.setProperty(STORE, store);
    System.setProperty(PASSWORD, "changeit");
  }

  @AfterAll
  static void removeKeyStore() {
    System.clearProperty(STORE);
    System.clearProperty(PASSWORD);
  }

  @Test
  void the_service_can_still_connect_to_the_database(TestStore db) throws Exception {
    try (Connection connection = db.server().asRuntimeUser()) {
      assertTrue(connection.isValid(1));
    }
  }

  @Test
  void no_jdbc_url_offers_its_certificate() {
    assertTrue(
        JdbcUrl.complete("jdbc:mysql://host/candour").contains("fallbackToSystemKeyStore=false"));
  }
}
