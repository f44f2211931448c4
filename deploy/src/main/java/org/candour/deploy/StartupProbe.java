package org.candour.deploy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.candour.deploy.settings.StartupException;

/**
 * Checks that the application started by requesting its sign-in page. The server keeps running and
 * lists the application even after a failed deployment, so its own status is not enough.
 */
final class StartupProbe {
  private final URI address;

  StartupProbe(ListenAddress listening) {
    this.address = listening.url("/sign-in");
  }

  URI address() {
    return address;
  }

  /** Fails startup unless the page responds with 200. */
  void requireUp() throws StartupException {
    int status = get(address).statusCode();
    if (status != 200) {
      throw new StartupException(
          "The application did not start: the sign-in page returned HTTP " + status + ".");
    }
  }

  private HttpResponse<String> get(URI where) throws StartupException {
    try {
      HttpRequest request = HttpRequest.newBuilder(where).timeout(Duration.ofMinutes(2)).build();
      return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new StartupException(
          "The application did not start: the sign-in page does not respond.", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartupException("Interrupted while the application was starting.", e);
    }
  }
}
