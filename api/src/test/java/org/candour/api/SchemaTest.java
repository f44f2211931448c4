package org.candour.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.api.assurance.learning.LearningCommandParser;
import org.candour.api.assurance.learning.SharingCommandParser;
import org.candour.api.assurance.scrutiny.ScrutinyAuditCommandParser;
import org.candour.api.cases.CaseCommandParser;
import org.candour.api.cases.CasePartsResponse;
import org.candour.api.cases.access.AccessCommandParser;
import org.candour.api.cases.protections.ProtectionCommandParser;
import org.candour.api.cases.returns.ReturnCommandParser;
import org.candour.api.common.json.WireCodes;
import org.candour.api.common.problem.Problem;
import org.candour.api.meetings.business.BusinessCommandParser;
import org.candour.api.meetings.minutes.MinutesCommandParser;
import org.candour.api.people.PeopleCommandParser;
import org.candour.api.people.PeopleResponse;
import org.candour.api.reviews.publication.PublicationCommandParser;
import org.candour.api.reviews.reports.ReportCommandParser;
import org.candour.application.common.command.SealedTypes;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.journal.ChangeKind;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.quorum.vote.Ballot;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The hand-written OpenAPI schemas match the code")
class SchemaTest {
  private static final JsonNode SCHEMAS = OpenApiSpecFixture.read().at("/components/schemas");

  @Test
  void a_problem_has_its_own_parts_and_the_state_where_it_changed() {
    Set<String> parts = properties("Problem");
    parts.add("current");
    assertEquals(names(Problem.class.getRecordComponents(), true), parts);
    assertEquals(names(Problem.class.getRecordComponents(), false), required("Problem"));
  }

  @Test
  void lists_every_code_that_is_returned_or_accepted() {
    assertCodes("/Entry/properties/kind", events());
    assertCodes("/Basis", codes(EntryBasis.class));
    assertCodes("/Mode", codes(MeetingMode.class));
    assertCodes("/ItemOutcome", codes(ItemOutcome.class));
    assertCodes("/AttendanceClass", codes(AttendanceClass.class));
    assertCodes("/Vote/properties/ballot", codes(Ballot.class));
    assertCodes("/Ask/properties/kind", codes(FieldKind.class));
    assertCodes("/AskPart/properties/kind", codes(FieldKind.class));
    assertCodes("/HoldingKind", codes(PeopleResponse.Kind.class));
    assertCodes("/EndedBecause", codes(AppointmentEnded.Because.class));
    assertCodes("/CasePart", codes(CasePartsResponse.Part.class));
    assertCodes("/ChangeKind", codes(ChangeKind.class));
  }

  @Test
  void describes_every_command_and_no_other() {
    assertEquals(BusinessCommandParser.names(), commands("BusinessEntry"));
    assertEquals(CaseCommandParser.names(), commands("CaseEntry"));
    assertEquals(PeopleCommandParser.names(), commands("PeopleEntry"));
    assertEquals(AccessCommandParser.names(), commands("AccessEntry"));
    assertEquals(ProtectionCommandParser.names(), commands("ProtectionEntry"));
    assertEquals(ReturnCommandParser.names(), commands("ReturnEntry"));
    assertEquals(MinutesCommandParser.names(), commands("MinutesEntry"));
    assertEquals(LearningCommandParser.names(), commands("LearningEntry"));
    assertEquals(SharingCommandParser.names(), commands("SharingEntry"));
    assertEquals(PublicationCommandParser.names(), commands("PublicationEntry"));
    assertEquals(ReportCommandParser.names(), commands("ReviewReportEntry"));
    assertEquals(ScrutinyAuditCommandParser.names(), commands("ScrutinyAuditEntry"));
  }

  private static Set<String> commands(String schema) {
    Set<String> described = new TreeSet<>();
    SCHEMAS.path(schema).at("/discriminator/mapping").fieldNames().forEachRemaining(described::add);
    return described;
  }

  private static void assertCodes(String at, Set<String> codes) {
    Set<String> described = new TreeSet<>();
    SCHEMAS.at(at + "/enum").forEach(code -> described.add(code.asText()));
    assertEquals(codes, described, at);
  }

  private static <E extends Enum<E>> Set<String> codes(Class<E> type) {
    return new TreeSet<>(WireCodes.all(type).keySet());
  }

  private static Set<String> events() {
    return SealedTypes.leaves(JournalEvent.class)
        .map(WireCodes::of)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> names(RecordComponent[] parts, boolean absentToo) {
    return Arrays.stream(parts)
        .filter(component -> absentToo || component.getType() != Optional.class)
        .map(RecordComponent::getName)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> properties(String schema) {
    Set<String> names = new TreeSet<>();
    SCHEMAS.path(schema).path("properties").fieldNames().forEachRemaining(names::add);
    return names;
  }

  private static Set<String> required(String schema) {
    Set<String> names = new TreeSet<>();
    SCHEMAS.path(schema).path("required").forEach(n -> names.add(n.asText()));
    return names;
  }
}
