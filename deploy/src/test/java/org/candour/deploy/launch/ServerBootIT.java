package org.candour.deploy.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import jdk.jfr.consumer.RecordingFile;
import org.candour.deploy.api.TestApiClient;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts the demo on the tests' Java and on the oldest one, which runs another Payara. */
@Tag("long")
@DisplayName("The application server")
class ServerBootIT {
  private static final int OLDEST_VERSION = 17;
  private static final String OLDEST_HOME = "candour.test.oldest-java";

  static Stream<Path> javaHomes() {
    if (Runtime.version().feature() == OLDEST_VERSION) {
      return Stream.of(JavaCommand.THIS_JAVA);
    }
    String oldest = System.getProperty(OLDEST_HOME, "");
    assertThat(oldest)
        .withFailMessage(
            "This test needs JDK %d too. Install it, or name its home with -D%s.",
            OLDEST_VERSION, OLDEST_HOME)
        .isNotBlank();
    assertThat(Path.of(oldest, "release")).content().contains("JAVA_VERSION=\"" + OLDEST_VERSION);
    return Stream.of(JavaCommand.THIS_JAVA, Path.of(oldest));
  }

  @ParameterizedTest(name = "on {0}")
  @MethodSource("javaHomes")
  void starts_on_one_thread_without_warnings_and_serves_a_page_and_the_api(Path javaHome)
      throws Exception {
    Path home = SeededDemo.copy("boot");
    Path threads = Path.of(home + "-threads.jfr");
    List<String> options = new ArrayList<>(JavaCommand.FAST_STARTUP);
    options.add(
        "-XX:StartFlightRecording:settings=none,+jdk.ThreadStart#enabled=true,filename=" + threads);
    Path dist = Path.of(System.getProperty("candour.test.dist"));

    try (RunningService demo =
        RunningService.launch(
            javaHome, dist, home, RunningService.freePort(), TestClock.settings(), options)) {
      DemoSignInClient signIn = DemoSignInClient.of(HttpClient.newHttpClient(), demo.baseUrl());
      assertThat(signIn.page()).contains("Diane Whitlock");
      String token = signIn.token(new DemoSignInClient.Person("kent", "diane-whitlock"));
      TestApiClient manager = TestApiClient.of(demo.baseUrl().resolve("/api"), token);
      assertThat(manager.get("/partnerships/kent/cases", "Cases").body().path("cases"))
          .isNotEmpty();
      assertThat(demo.output()).isNotEmpty().noneMatch(line -> line.startsWith("WARNING"));
    }
    assertStartedOnOneThread(threads);
  }

  /** Its parallel start deadlocks too rarely to provoke, so this looks for the threads. */
  private static void assertStartedOnOneThread(Path recording) throws IOException {
    // the recorder can lose the details of a thread that ends quickly
    assertThat(RecordingFile.readAllEvents(recording))
        .filteredOn(start -> start.getThread("thread") != null)
        .map(start -> start.getThread("thread").getJavaName())
        .contains("GF Domain XML")
        .noneMatch(name -> name.startsWith("RunLevelControllerThread"));
  }
}
