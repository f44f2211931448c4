package org.candour.web.people;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.people.AppointableRole;
import org.candour.application.people.PeopleListChoices;
import org.candour.document.write.xlsx.SpreadsheetColumn;
import org.candour.document.write.xlsx.SpreadsheetWriter;
import org.candour.domain.body.Agency;
import org.candour.domain.form.Field;

/** A blank list of people, with a second sheet of the agencies and roles that it can name. */
record PeopleWorkbook(PeopleListChoices choices) implements SpreadsheetWriter.Content {
  @Override
  public void writeTo(SpreadsheetWriter workbook) throws IOException {
    Stream<String> headings =
        Stream.concat(
            Stream.of("Name", "Work email address", "Agency or organisation", "Roles", "Telephone"),
            choices.declarations().stream().map(Field::label));
    workbook.sheet(
        PeopleListChoices.PEOPLE_SHEET,
        headings.map(heading -> SpreadsheetColumn.text(heading, 32)).toList(),
        sheet -> {});
    workbook.sheet(
        PeopleListChoices.CHOICES_SHEET,
        List.of(
            SpreadsheetColumn.text("Column", 32), SpreadsheetColumn.text("What you can enter", 80)),
        this::writeChoices);
  }

  private void writeChoices(SpreadsheetWriter.Sheet sheet) throws IOException {
    for (AppointableRole role : choices.roles()) {
      sheet.row("Roles", role.label());
    }
    for (Agency agency : choices.agencies()) {
      sheet.row("Agency or organisation", agency.name());
    }
  }
}
