package org.candour.deploy.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class CheckReportTest {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  private CheckReport report(Duration timeLimit) {
    return new CheckReport(
        new PrintStream(output, true, StandardCharsets.UTF_8), timeLimit, List.of("correct-horse"));
  }

  private List<String> lines() {
    return output.toString(StandardCharsets.UTF_8).lines().toList();
  }

  @Test
  void a_check_that_hangs_or_throws_fails_without_hiding_the_others() {
    Map<String, Callable<CheckResult>> checks = new LinkedHashMap<>();
    checks.put(
        "hangs",
        () -> {
          new CountDownLatch(1).await();
          return CheckResult.ok("Too late.");
        });
    checks.put(
        "throws",
        () -> {
          throw new IllegalStateException(new IOException("broken\npipe"));
        });
    checks.put("works", () -> CheckResult.ok("Fine."));
    CheckReport report = report(Duration.ofSeconds(1));

    report.run(checks);

    assertThat(report.finish()).isFalse();
    assertThat(lines())
        .satisfiesExactly(
            line -> assertThat(line).matches("FAIL +hangs +No answer.*"),
            line -> assertThat(line).matches("FAIL +throws .*broken pipe.*"),
            line -> assertThat(line).matches("OK +works +Fine."),
            line -> assertThat(line).isEmpty(),
            line -> assertThat(line).isEqualTo("2 failed, 0 warnings."));
  }

  @Test
  void a_warning_is_not_a_failure_and_quotes_no_secret() {
    CheckReport report = report(Duration.ZERO);

    report.add(
        "database",
        CheckResult.warning(
            "correct-horse at jdbc:mysql://ann:one@db/c?trustStorePassword=two&a=b"));

    assertThat(report.finish()).isTrue();
    assertThat(lines().get(0))
        .endsWith("*** at jdbc:mysql://ann:***@db/c?trustStorePassword=***&a=b");
  }
}
