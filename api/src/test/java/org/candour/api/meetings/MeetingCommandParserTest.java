package org.candour.api.meetings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.AgendaCommand;
import org.candour.config.BundledFrameworks;
import org.candour.domain.framework.Framework;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A command that takes a case off an agenda")
class MeetingCommandParserTest {
  private final Framework any = BundledFrameworks.all().values().iterator().next();

  private static JsonRequest json(String text) throws IOException {
    return JsonRequest.of((ObjectNode) new ObjectMapper().readTree(text.replace('\'', '"')));
  }

  @Test
  void removes_or_defers_the_item_that_it_names() throws IOException {
    JsonRequest remove = json("{'do': 'remove-item', 'item': 'i1'}");
    JsonRequest defer = json("{'do': 'defer-item', 'item': 'i2'}");

    assertThat(MeetingCommandParser.read(remove, any))
        .isEqualTo(new AgendaCommand.RemoveItem("i1"));
    assertThat(MeetingCommandParser.read(defer, any)).isEqualTo(new AgendaCommand.DeferItem("i2"));
    remove.validate();
    defer.validate();
  }

  @Test
  void is_refused_without_an_item() throws IOException {
    for (String command : List.of("remove-item", "defer-item")) {
      JsonRequest json = json("{'do': '" + command + "'}");
      MeetingCommandParser.read(json, any);
      assertThatThrownBy(json::validate).isInstanceOf(InvalidRequestException.class);
    }
  }
}
