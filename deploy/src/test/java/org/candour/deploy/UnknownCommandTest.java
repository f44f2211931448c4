package org.candour.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An unknown command-line command")
class UnknownCommandTest {
  @Test
  @DisplayName("starts no service and lists the available commands")
  void misspelt() {
    String said = UnknownCommand.in(List.of("exprot", "kent", "kent.zip")).orElseThrow();
    assertTrue(said.startsWith("Nothing was done. There is no command “exprot”."), said);
    assertTrue(said.contains("export, import"), said);
  }

  @Test
  @DisplayName("suggests the full command line if only “policy” is missing")
  void ofAPolicy() {
    assertEquals(
        Optional.of(
            "Nothing was done. Write it as: java -jar candour.jar policy check ours.yaml\n"),
        UnknownCommand.in(List.of("check", "ours.yaml")));
  }

  @Test
  @DisplayName("is not reported when the service is to start")
  void none() {
    assertEquals(Optional.empty(), UnknownCommand.in(List.of()));
    assertEquals(Optional.empty(), UnknownCommand.in(List.of("start")));
    assertEquals(Optional.empty(), UnknownCommand.in(List.of("run", "--port", "8080")));
  }
}
