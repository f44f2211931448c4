package org.candour.api.people;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.config.BundledFrameworks;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A request that sets contact details")
class PeopleCommandParserTest {
  private static final String DATES = "'from': '2026-04-01', 'until': '2026-04-14'";
  private static final LocalDate FROM = LocalDate.of(2026, 4, 1);
  private static final LocalDate UNTIL = LocalDate.of(2026, 4, 14);

  private static Optional<AwayPeriod> away(String fields) throws IOException {
    String body = "{'do': 'say-how-to-reach', 'person': 'mo', " + fields + "}";
    JsonRequest json =
        JsonRequest.of((ObjectNode) new ObjectMapper().readTree(body.replace('\'', '"')));
    PeopleCommand command =
        PeopleCommandParser.read(json, BundledFrameworks.all().values().iterator().next(), false);
    json.validate();
    return ((PersonCommand.SetContactDetails) command).away();
  }

  @Test
  void records_a_time_away_with_or_without_cover() throws IOException {
    assertEquals(
        Optional.of(new AwayPeriod(Optional.empty(), FROM, UNTIL)), away("'away': true, " + DATES));
    assertEquals(
        Optional.of(new AwayPeriod(new PersonId("ann"), FROM, UNTIL)),
        away("'coveredBy': 'ann', " + DATES));
    assertThrows(InvalidRequestException.class, () -> away("'away': true"));
  }

  @Test
  void records_none_from_dates_alone() throws IOException {
    assertEquals(Optional.empty(), away(DATES));
    assertEquals(Optional.empty(), away("'away': false, " + DATES));
  }
}
