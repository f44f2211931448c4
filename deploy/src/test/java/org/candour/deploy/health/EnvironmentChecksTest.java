package org.candour.deploy.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A node")
class EnvironmentChecksTest {
  @TempDir Path home;
  private Path key;
  private EnvironmentChecks checks;

  @BeforeEach
  void start() throws Exception {
    key = Files.writeString(home.resolve("files.key"), "as it was");
    checks = new EnvironmentChecks(home, List.of(key, home.resolve("heads.pem")));
  }

  @Test
  void is_healthy_at_startup() {
    assertEquals(Map.of("disk", true, "clock", true, "keys", true), checks.results());
  }

  @Test
  void is_not_ready_once_a_key_was_damaged_and_is_again_when_it_is_back() throws Exception {
    Files.writeString(key, "as it w");
    assertEquals(false, checks.results().get("keys"));
    Files.writeString(key, "as it was");
    assertEquals(true, checks.results().get("keys"));
  }

  @Test
  void keeps_running_while_the_share_with_the_keys_is_unavailable() throws Exception {
    Files.delete(key);
    assertEquals(true, checks.results().get("keys"));
  }

  @Test
  void is_not_ready_while_its_clock_is_minutes_from_that_of_the_database() {
    checks.check(Optional.of(Duration.ofMinutes(-6)));
    assertEquals(false, checks.results().get("clock"));
    checks.check(Optional.of(Duration.ofMinutes(4)));
    assertEquals(true, checks.results().get("clock"));
  }
}
