package org.candour.deploy.production;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.candour.deploy.launch.CommandRun;

/**
 * A self-signed TLS certificate for {@code localhost} and {@code 127.0.0.1}.
 *
 * @param trustStore the certificate for {@code javax.net.ssl.trustStore}
 */
record LoopbackCertificate(Path certificate, Path key, Path trustStore) {
  private static final String CREATE =
      """
      openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=localhost \
        -addext subjectAltName=DNS:localhost,IP:127.0.0.1 -out certificate.pem -keyout key.pem
      "$JAVA_HOME/bin/keytool" -importcert -noprompt -file certificate.pem \
        -keystore trusted.p12 -storepass changeit
      """;

  static LoopbackCertificate create(UnprivilegedHost host)
      throws IOException, InterruptedException {
    Path folder = host.directory("etc/candour/tls");
    CommandRun.of(host.command(Map.of(), List.of("sh", "-ec", CREATE)).directory(folder.toFile()))
        .expect(0);
    return new LoopbackCertificate(
        folder.resolve("certificate.pem"),
        folder.resolve("key.pem"),
        folder.resolve("trusted.p12"));
  }
}
