package org.candour.persistence;

import java.util.List;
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
    return rows.list(
        "minutesText.of",
        JpaMinutesText.class,
        meetingKey(partnership, body, meeting),
        JpaMinutesText::row);
  }

  @Override
  public boolean put(PartnershipId partnership, MinutesTextRow row) {
    Parameters parameters = sectionKey(partnership, row.body(), row.meeting(), row.part());
    if (row.number() == 1) {
      boolean isNew = rows.find("minutesText.number", Integer.class, parameters).isEmpty();
      if (isNew) {
        rows.insert(new JpaMinutesText(partnership, row));
      }
      return isNew;
    }
    parameters
        .and("number", row.number())
        .and("previous", row.number() - 1)
        .and("person", row.person())
        .and("at", row.at())
        .and("content", row.content());
    return rows.changes("minutesText.replace", parameters);
  }

  @Override
  public boolean remove(PartnershipId partnership, String body, String meeting, String part) {
    return rows.changes("minutesText.delete", sectionKey(partnership, body, meeting, part));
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

  private static Parameters meetingKey(PartnershipId partnership, String body, String meeting) {
    return Parameters.in(partnership).and("body", body).and("meeting", meeting);
  }

  private static Parameters sectionKey(
      PartnershipId partnership, String body, String meeting, String part) {
    return meetingKey(partnership, body, meeting).and("part", part);
  }
}
