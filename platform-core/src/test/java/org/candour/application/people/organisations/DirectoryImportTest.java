package org.candour.application.people.organisations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportChoices.ColumnText;
import org.candour.application.common.imports.ImportChoices.SheetChoice;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportPreview.RowMessage;
import org.candour.application.common.imports.ImportResult;
import org.candour.application.common.imports.ImportSource;
import org.candour.application.common.imports.TableImport;
import org.candour.document.read.table.TableFile;
import org.candour.document.read.table.UnreadableTableException;
import org.candour.domain.body.Organisation;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Importing organisations")
class DirectoryImportTest {
  private static final Map<ColumnText, String> UNDER_SCHOOLS =
      Map.of(new ColumnText("agency", ""), "schools");

  private static TableImport importer(DirectoryFixture unit) {
    return unit.casework().organisations().importer(unit.user("ann"), true).orElseThrow();
  }

  private static TableFile csv(String text) throws UnreadableTableException {
    return ImportSource.read(new PartnershipId("here"), text.getBytes(UTF_8));
  }

  @Test
  void adds_the_good_rows_once_and_accounts_for_the_others(TestStore db) throws Exception {
    DirectoryFixture unit = DirectoryFixture.on(db);
    done(unit.add(DirectoryFixture.school("St Mary's", "Ashby")));
    TableFile file =
        csv(
            """
            School name,Town,Email,Phone
            St. Marys,Ashby,,
            Mill School,,Office <office@mill.example>,1632960001
            Weir School,,office,
            Mill School,,other@mill.example,
            Mill School,Ashby,,
            """);
    ImportChoices choices = new ImportChoices(Map.of(), UNDER_SCHOOLS, Set.of());
    assertThat(importer(unit).preview(file, ImportChoices.NONE).taken()).isEmpty();

    ImportResult result = done(importer(unit).confirm(file, choices));

    assertThat(result.preview().leftOut()).extracting(RowMessage::row).containsExactly(1, 2, 5);
    assertThat(unit.directory().organisations())
        .extracting(Organisation::displayName)
        .containsExactly("Mill School", "Mill School (Ashby)", "St Mary's (Ashby)", "Weir School");
    Organisation mill = unit.directory().organisations().get(0);
    assertThat(mill.mailbox()).contains("office@mill.example");
    assertThat(mill.telephone()).contains("01632960001");
    assertThat(done(importer(unit).confirm(file, choices)).saved()).isFalse();
  }

  @Test
  void remembers_columns_and_values_for_the_next_file(TestStore db) throws Exception {
    DirectoryFixture unit = DirectoryFixture.on(db);
    SheetChoice columns =
        new SheetChoice(
            Optional.of(true), Optional.of(1), Optional.of(Map.of("A", "agency", "B", "name")));
    done(
        importer(unit)
            .confirm(
                csv("Phase,Title\nPrimary,Mill School"),
                new ImportChoices(
                    Map.of(1, columns),
                    Map.of(new ColumnText("agency", "Primary"), "schools"),
                    Set.of())));

    ImportPreview<?> next =
        importer(unit)
            .preview(
                csv("Our list\nPHASE, Title\nprimary,Weir School\nNursery,Acorns"),
                ImportChoices.NONE);

    assertThat(next.sheets().get(0).remembered()).isTrue();
    assertThat(next.taken()).extracting(row -> row.cells().get(0)).containsExactly("Weir School");
    assertThat(next.values())
        .extracting(ImportPreview.ValueMatch::value)
        .containsExactly("schools", "");
  }

  @Test
  void invites_contacts_only_when_asked_and_each_person_once(TestStore db) throws Exception {
    DirectoryFixture unit = DirectoryFixture.on(db);
    TableFile file =
        csv(
            "Name,DSL,DSL email\nMill School,Jo,jo@school.example\nWeir School,Jo,jo@school.example");
    assertThat(
            done(importer(unit).confirm(file, new ImportChoices(Map.of(), UNDER_SCHOOLS, Set.of())))
                .links())
        .isEmpty();
    assertThat(unit.directory().contactsOf("org-1")).isEmpty();

    ImportChoices withContacts =
        new ImportChoices(Map.of(), UNDER_SCHOOLS, Set.of("invite-contacts"));
    assertThat(
            done(importer(unit)
                    .confirm(
                        csv("Name,DSL,DSL email,Gone\nMill School,Jo,jo@school.example,x"),
                        withContacts))
                .saved())
        .isFalse();
    assertThat(done(importer(unit).confirm(file, withContacts)).links()).hasSize(1);

    assertThat(unit.directory().organisations()).hasSize(2);
    assertThat(unit.directory().contactsOf("org-2"))
        .extracting(OrganisationContact::name)
        .containsExactly("Jo");
    assertThat(importer(unit).preview(file, withContacts).taken()).isEmpty();
  }

  @Test
  void leaves_out_closed_organisations_so_that_a_successor_is_taken(TestStore db) throws Exception {
    TableFile file =
        csv(
            """
            EstablishmentName,EstablishmentStatus (code),EstablishmentStatus (name),CloseDate
            Mill School,2,Closed,31-03-2015
            Mill School,4,Proposed to open,
            Mill School,3,"Open, but proposed to close",31-08-2040
            Weir Surgery,,,20150331
            Elm House,,Deregistered,
            """);
    SheetChoice nameOnly =
        new SheetChoice(Optional.of(true), Optional.of(1), Optional.of(Map.of("A", "name")));
    TableImport importer = importer(DirectoryFixture.on(db));

    ImportPreview<?> preview =
        importer.preview(
            file,
            new ImportChoices(
                Map.of(),
                Map.of(
                    new ColumnText("agency", ""),
                    "schools",
                    new ColumnText(
                        "status", "EstablishmentStatus (name): Open, but proposed to close"),
                    "open"),
                Set.of()));

    assertThat(preview.taken()).extracting(row -> row.row()).containsExactly(4);
    assertThat(preview.leftOut())
        .extracting(RowMessage::message)
        .contains("Column D: Closed on 31 March 2015.");
    assertThat(
            importer
                .preview(
                    csv("Name,Status\nMill School,Closed"),
                    new ImportChoices(Map.of(1, nameOnly), UNDER_SCHOOLS, Set.of()))
                .taken())
        .isEmpty();
  }

  @Test
  void is_only_for_the_business_unit(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    unit.addSchool("Mill School", "jo");
    assertThat(unit.casework().organisations().importer(unit.user("jo"), true)).isEmpty();
  }
}
