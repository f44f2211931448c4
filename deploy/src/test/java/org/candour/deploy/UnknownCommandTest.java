package org.candour.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An unknown command-line command")
class UnknownCommandTest {
  @Test
  @DisplayName("starts no service and lists the available commands")
  void misspelt() {
    String message = UnknownCommand.messageFor(List.of("exprot", "kent", "kent.zip"));
    assertTrue(message.startsWith("Nothing was done. Unknown command “exprot”."), message);
    assertTrue(message.contains("export PARTNERSHIP FILE"), message);
  }

  @Test
  @DisplayName("suggests the full command line if only “policy” is missing")
  void ofAPolicy() {
    assertEquals(
        "Nothing was done. Usage: java -jar candour.jar policy check ours.yaml\n",
        UnknownCommand.messageFor(List.of("check", "ours.yaml")));
  }

  @Test
  @DisplayName("is not reported when the service is to start")
  void none() {
    assertThat(UnknownCommand.startsService(List.of())).isTrue();
    assertThat(UnknownCommand.startsService(List.of("start"))).isTrue();
    assertThat(List.of(List.of("--verison"), List.of("serve"), List.of("start", "--port", "8080")))
        .noneMatch(UnknownCommand::startsService);
  }
}
