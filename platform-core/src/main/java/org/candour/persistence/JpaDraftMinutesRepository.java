package org.candour.persistence;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.store.MeetingRow;
import org.candour.application.common.store.minutes.DraftMinutesRepository;
import org.candour.application.common.store.minutes.MinutesTextRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.JpaMinutesAssignment;
import org.candour.persistence.jpa.JpaMinutesText;
import org.candour.persistence.sql.SqlDraftMinutesQueries;

/** The JPA repository for draft minutes and for who must act on them next. */
record JpaDraftMinutesRepository(JpaRowAccess rows, SqlDraftMinutesQueries queries)
    implements DraftMinutesRepository {

  @Override
  public List<MinutesTextRow> of(PartnershipId partnership, String body, String meeting) {
    return rows
        .list("minutesText.of", JpaMinutesText.class, meetingKey(partnership, body, meeting))
        .stream()
        .map(JpaMinutesText::row)
        .toList();
  }

  @Override
  public boolean put(PartnershipId partnership, MinutesTextRow row) {
    Map<String, Object> parameters = sectionKey(partnership, row.body(), row.meeting(), row.part());
    if (row.number() == 1) {
      boolean isNew = rows.find("minutesText.number", Integer.class, parameters).isEmpty();
      if (isNew) {
        rows.insert(new JpaMinutesText(partnership, row));
      }
      return isNew;
    }
    parameters.putAll(
        Map.of(
            "number",
            row.number(),
            "previous",
            row.number() - 1,
            "person",
            row.person().value(),
            "at",
            row.at(),
            "content",
            row.content()));
    return rows.executeUpdate("minutesText.replace", parameters) > 0;
  }

  @Override
  public boolean remove(PartnershipId partnership, String body, String meeting, String part) {
    return rows.executeUpdate("minutesText.delete", sectionKey(partnership, body, meeting, part))
        > 0;
  }

  @Override
  public void assignTo(
      PartnershipId partnership, String body, String meeting, Optional<PersonId> person) {
    rows.executeUpdate("minutesAssignment.delete", meetingKey(partnership, body, meeting));
    person.ifPresent(
        assignee -> rows.insert(new JpaMinutesAssignment(partnership, body, meeting, assignee)));
  }

  @Override
  public List<MeetingRow> assignedTo(PartnershipId partnership, PersonId person) {
    return queries.assignedTo(partnership, person);
  }

  private static Map<String, Object> meetingKey(
      PartnershipId partnership, String body, String meeting) {
    return Map.of("p", partnership.value(), "body", body, "meeting", meeting);
  }

  private static Map<String, Object> sectionKey(
      PartnershipId partnership, String body, String meeting, String part) {
    Map<String, Object> key = new HashMap<>(meetingKey(partnership, body, meeting));
    key.put("part", part);
    return key;
  }
}
