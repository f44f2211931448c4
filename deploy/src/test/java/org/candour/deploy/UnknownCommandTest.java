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
    String message = UnknownCommand.messageFor(List.of("exprot", "kent", "kent.zip")).orElseThrow();
    assertTrue(message.startsWith("Nothing was done. Unknown command “exprot”."), message);
    assertTrue(message.contains("export, import"), message);
  }

  @Test
  @DisplayName("suggests the full command line if only “policy” is missing")
  void ofAPolicy() {
    assertEquals(
        Optional.of("Nothing was done. Usage: java -jar candour.jar policy check ours.yaml\n"),
        UnknownCommand.messageFor(List.of("check", "ours.yaml")));
  }

  @Test
  @DisplayName("is not reported when the service is to start")
  void none() {
    assertEquals(Optional.empty(), UnknownCommand.messageFor(List.of()));
    assertEquals(Optional.empty(), UnknownCommand.messageFor(List.of("start")));
    assertEquals(Optional.empty(), UnknownCommand.messageFor(List.of("run", "--port", "8080")));
  }
}
