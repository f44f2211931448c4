package org.candour.application.assurance.learning;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.candour.application.common.imports.ContactCells;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportOption;
import org.candour.application.common.imports.ImportTarget;
import org.candour.document.read.table.Cell;
import org.candour.document.read.table.Row;
import org.candour.document.read.table.Sheet;
import org.candour.document.read.table.TableFile;
import org.candour.engine.learning.Course;

/** A course's participants as the target of an import. */
record ParticipantTarget(List<Course.Participant> existing)
    implements ImportTarget<Course.Participant> {
  static final String NAME = "name";
  static final String EMAIL = "email";
  static final String MANAGER = "manager-email";
  static final String ATTENDED = "attended";
  static final String ABSENT = "absent";
  private static final String MANAGER_LABEL = "Manager’s email address";
  private static final Pattern MANAGER_HEADING =
      Pattern.compile(
          "(?is)(?=[^@]{1,80}$)(?=.*\\be?mail)(?=.*(manager|supervisor|\\bmgr|\\bboss|team lead)).*");

  @Override
  public List<ImportColumn> columns() {
    return List.of(
        ImportColumn.optional(
            NAME,
            "Name",
            "full name",
            "participant name",
            "delegate name",
            "attendee name",
            "first name",
            "forename",
            "participant",
            "delegate",
            "attendee",
            "learner",
            "staff name",
            "name of *"),
        ContactCells.SURNAME,
        new ImportColumn(
            EMAIL,
            "Email address",
            true,
            List.of(
                "work email",
                "work email address",
                "participant email",
                "delegate email",
                "attendee email",
                "learner email",
                "*mail",
                "*mail address",
                "email *"),
            false,
            List.of()),
        ImportColumn.optional(
            MANAGER, MANAGER_LABEL, "manager", "line manager", "supervisor", "email 2"),
        ImportColumn.optional(
                ATTENDED, "Attended", "attendance", "attendance status", "booking status", "status")
            .withValues(
                new ImportOption(ATTENDED, "Attended"),
                new ImportOption(ABSENT, "Did not attend")));
  }

  /**
   * Gives the manager's column its usual heading. The importer ignores words in brackets, so it
   * would take "Email (manager)" for the participant's.
   */
  static TableFile withManagerHeading(TableFile file) {
    List<Sheet> sheets =
        file.sheets().stream()
            .map(
                sheet ->
                    new Sheet(
                        sheet.name(),
                        sheet.hidden(),
                        sheet.rows().stream().map(ParticipantTarget::relabel).toList(),
                        sheet.hiddenColumns(),
                        sheet.truncated(),
                        sheet.notes()))
            .toList();
    return new TableFile(sheets, file.unreadSheets(), file.notes());
  }

  private static Row relabel(Row row) {
    if (row.cells().stream().anyMatch(cell -> cell.text().contains("@"))) {
      return row;
    }
    return new Row(
        row.number(),
        row.cells().stream()
            .map(
                cell ->
                    MANAGER_HEADING.matcher(cell.text()).matches() ? Cell.of(MANAGER_LABEL) : cell)
            .toList(),
        row.hidden(),
        row.notes());
  }

  @Override
  public ImportTarget.RowParser<Course.Participant> parser(Set<String> options) {
    return new ParticipantRowParser(existing);
  }

  @Override
  public List<String> headings() {
    return List.of("Name", "Email address", MANAGER_LABEL);
  }

  @Override
  public List<String> describe(Course.Participant participant) {
    return List.of(participant.name(), participant.email(), participant.managerEmail());
  }
}
