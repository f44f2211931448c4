package org.candour.application;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.Command;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.SealedTypes;
import org.candour.application.common.command.StoredNames;
import org.candour.application.common.journal.JournalFormat;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.time.EventTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Pins the serialised form of commands. An API client may retry a request after an upgrade, and the
 * retry is recognised by its operation and the hash of these bytes.
 */
@DisplayName("A retried request")
class StoredRequestsTest {
  static Stream<String> requests() {
    return StoredEntriesTest.lines("requests.txt").stream();
  }

  @ParameterizedTest
  @MethodSource("requests")
  void has_the_same_operation_and_bytes(String sent) throws JsonProcessingException {
    JsonNode parts = parts(sent);
    CommandOptions options =
        new CommandOptions(
            JournalFormat.JSON.treeToValue(parts.get(1), EntryBasis.class),
            Optional.ofNullable(JournalFormat.JSON.treeToValue(parts.get(2), EventTime.class)),
            Optional.ofNullable(JournalFormat.JSON.treeToValue(parts.get(3), String.class)),
            Optional.empty(),
            Optional.empty());
    Command command = command(sent);
    byte[] again = JournalFormat.request(command, options);
    assertEquals(sent, command.operation() + " " + new String(again, StandardCharsets.UTF_8));
  }

  @Test
  void has_an_example_of_every_command() {
    StoredEntriesTest.assertCoversAllVariants(
        Command.class, requests().map(StoredRequestsTest::command).toList());
  }

  private static Command command(String sent) {
    String operation = sent.substring(0, sent.indexOf(' '));
    Class<?> type =
        SealedTypes.leaves(Command.class)
            .filter(otherType -> StoredNames.of(otherType).equals(operation))
            .findFirst()
            .orElseThrow(() -> new AssertionError("No command is stored as " + operation + "."));
    try {
      return (Command) JournalFormat.JSON.treeToValue(parts(sent).get(0), type);
    } catch (JsonProcessingException e) {
      throw new AssertionError(StoredEntriesTest.CHANGED + " " + sent, e);
    }
  }

  private static JsonNode parts(String sent) throws JsonProcessingException {
    return JournalFormat.JSON.readTree(sent.substring(sent.indexOf(' ')));
  }
}
