package org.candour.application.audittrail;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.command.Command;
import org.candour.application.command.StoredNames;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A refused command")
class CommandLabelsTest {

  @Test
  void has_a_label_for_every_command_type() {
    Set<String> all =
        kinds(Command.class).map(StoredNames::of).collect(Collectors.toCollection(TreeSet::new));
    assertEquals(all, new TreeSet<>(CommandLabels.known()));
  }

  private static Stream<Class<?>> kinds(Class<?> type) {
    return type.isInterface()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(CommandLabelsTest::kinds)
        : Stream.of(type);
  }
}
