package org.candour.deploy.signin;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The add-organisation command")
class OrganisationToolTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      --name N                                                             | Usage:
      police --name N --domains a.example --issuer I                       | Usage:
      police --name N --domains a.example --issuer I --client              | Usage:
      police --name N --domains a.example --issuer I --client C --colour x | Usage:
      ../up --name N --domains a.example --issuer I --client C             | The alias must be
      police --name N --domains a.example,.* --issuer I --client C         | is not an email domain
      police --name N --domains a.example --issuer I --client C            | Set mp.jwt.verify.issuer
      """)
  void explains_bad_arguments_before_it_connects(String arguments, String expected) {
    assertThat(refusal(arguments, Map.of())).contains(expected);
  }

  @Test
  void refuses_another_client_for_an_alias_and_changes_nothing() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    String url = "http://localhost:" + server.getAddress().getPort();
    // One reply serves as the discovery document, the realm and the existing provider.
    byte[] reply =
        """
        {"issuer": "URL", "authorization_endpoint": "URL", "token_endpoint": "URL", "jwks_uri": "URL",
         "organizationsEnabled": true, "config": {"issuer": "URL", "clientId": "first"}}
        """
            .replace("URL", url)
            .getBytes(StandardCharsets.UTF_8);
    List<String> requests = new CopyOnWriteArrayList<>();
    server.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
          exchange.sendResponseHeaders(200, reply.length);
          exchange.getResponseBody().write(reply);
          exchange.close();
        });
    server.start();
    try {
      String output =
          refusal(
              "police --name N --domains a.example --client second --issuer " + url,
              Map.of(
                  "mp.jwt.verify.issuer",
                  url + "/realms/candour",
                  "candour.keycloak.client",
                  "admin",
                  "candour.keycloak.secret",
                  "secret",
                  "candour.organisation.secret",
                  "secret"));

      assertThat(output).contains("belongs to the client first", "Use a new alias");
      assertThat(requests).noneMatch(request -> request.matches("(POST|PUT) /admin/.*"));
    } finally {
      server.stop(0);
    }
  }

  private static String refusal(String arguments, Map<String, String> settings) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    int exitCode =
        OrganisationTool.run(
            List.of(arguments.split(" ", -1)),
            settings,
            new PrintStream(output, true, StandardCharsets.UTF_8));
    assertThat(exitCode).isEqualTo(2);
    return output.toString(StandardCharsets.UTF_8);
  }
}
