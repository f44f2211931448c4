package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.savedforms.PreparedDraft;

/**
 * The meeting at which a visitor sees a decision refused for want of a quorum.
 *
 * <p>A decision is refused only on the day of its meeting, because afterwards it is a report of
 * what happened. A visitor may also complete the quorum. Either way, the next visitor gets a new
 * case and meeting.
 */
record DemoInquorateMeeting(Casework casework, DemoSeeder seeder) {
  private static final JsonNode DATA = DemoDataFiles.read("inquorate-meeting");
  private static final LocalTime FIRST_START = LocalTime.of(9, 0);
  private static final LocalTime LAST_START = LocalTime.of(16, 0);

  static final TenantUser CLERK =
      new TenantUser(
          new PartnershipId(DATA.path("partnership").asText()),
          new PersonId(DATA.path("clerk").asText()));

  /** Returns the path of an undecided case at a meeting that is under way without its quorum. */
  Optional<String> find() {
    Instant now = casework.now();
    return casework.lists().meetings(CLERK).stream()
        .filter(row -> row.startsAt().day().equals(LondonTime.dayOf(now)))
        .flatMap(row -> casework.meetings().view(CLERK, row.body(), row.meeting()).stream())
        .filter(meeting -> meeting.hasBegun(now) && meeting.status().attended())
        .flatMap(meeting -> inquorateItem(meeting).stream())
        .findFirst();
  }

  private static Optional<String> inquorateItem(MeetingView meeting) {
    return meeting.status().items().stream()
        .filter(item -> item.concluded().isEmpty() && !item.quorum().allows())
        .findFirst()
        .map(
            item ->
                "/p/%s/meetings/%s/%s/items/%s"
                    .formatted(
                        CLERK.partnership().value(),
                        meeting.status().body(),
                        meeting.status().meeting(),
                        item.item()));
  }

  /** Fills in the item's decision as the clerk's draft, so that only the quorum is in the way. */
  void draftDecision(String path) {
    Map<String, List<String>> answers = new HashMap<>();
    DATA.path("draft").forEachEntry((field, value) -> answers.put(field, List.of(value.asText())));
    new PreparedDraft(path, DATA.path("draft title").asText(), answers)
        .saveFor(CLERK, casework.formDrafts());
  }

  /** Refers a new case and starts its meeting. Returns the reason if the script stopped early. */
  List<String> start() {
    return seeder.runScripts(CLERK.partnership(), scripts(nextChild(), casework.now()));
  }

  /** Returns the scripts for the first child, which are part of a new demo's past. */
  static JsonNode firstScripts(Instant now) {
    return scripts(DATA.path("children").path(0).asText(), now);
  }

  private static JsonNode scripts(String child, Instant now) {
    JsonNode scripts = DATA.path("scripts").deepCopy();
    fillIn(scripts, Map.of("$child", child, "$started", started(now)));
    return scripts;
  }

  /**
   * Returns the latest half hour in office hours. The meeting must have begun today, so before the
   * office opens it has a day and no time.
   */
  private static String started(Instant now) {
    LocalDate today = LondonTime.dayOf(now);
    LocalTime time = LocalTime.ofInstant(now, LondonTime.LONDON);
    if (time.isBefore(FIRST_START)) {
      return today.toString();
    }
    LocalTime halfHour = LocalTime.of(time.getHour(), time.getMinute() < 30 ? 0 : 30);
    return LondonTime.at(today, halfHour.isAfter(LAST_START) ? LAST_START : halfHour).toString();
  }

  private static void fillIn(JsonNode node, Map<String, String> values) {
    if (node instanceof ObjectNode object) {
      object.properties().stream()
          .filter(field -> values.containsKey(field.getValue().asText()))
          .forEach(
              field -> field.setValue(TextNode.valueOf(values.get(field.getValue().asText()))));
    }
    node.forEach(child -> fillIn(child, values));
  }

  /** Takes the names in turn, so that a case does not look like a duplicate of the last. */
  private String nextChild() {
    return DATA.path("children")
        .valueStream()
        .map(JsonNode::asText)
        .map(name -> Map.entry(name, casework.lists().find(CLERK, name, 1).rows().size()))
        .min(Map.Entry.comparingByValue())
        .orElseThrow()
        .getKey();
  }
}
