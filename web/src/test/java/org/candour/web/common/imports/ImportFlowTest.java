package org.candour.web.common.imports;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.candour.application.cases.returns.ChronologyTarget;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportOption;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportResult;
import org.candour.application.common.imports.TableImport;
import org.candour.application.common.imports.TableImporter;
import org.candour.document.table.TableFile;
import org.candour.domain.form.Chronology;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.family.SeenSubjects;
import org.candour.proof.ByteString;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Page;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The pages of an import")
class ImportFlowTest {
  private static final ChronologyTarget TARGET =
      new ChronologyTarget(
          Chronology.field(
              "chronology",
              "What?",
              Optional.empty(),
              Optional.empty(),
              Chronology.defaultColumns()),
          List.of(),
          LocalDate.of(2026, 12, 24),
          SeenSubjects.NONE);

  private static final ImportPage.Wording WORDING =
      new ImportPage.Wording("", "Import", "", "", "", "Save entries", "/import", "/back");
  private static final Page LAYOUT =
      CaseHeader.subpage(CasePageFixture.all().findFirst().orElseThrow().view(), "Import");

  /** Previews for real, and saves nowhere. */
  private static final class UnsavedImport implements TableImport {
    @Override
    public TenantUser user() {
      return new TenantUser(new PartnershipId("here"), new PersonId("manager"));
    }

    @Override
    public ImportPreview<?> preview(TableFile file, ImportChoices choices) {
      return TableImporter.preview(file, TARGET, choices);
    }

    @Override
    public Outcome<ImportResult> confirm(TableFile file, ImportChoices choices) {
      return new Outcome.Done<>(new ImportResult(preview(file, choices), true, List.of()));
    }
  }

  private final List<List<String>> saved = new ArrayList<>();
  private String html = "";

  private void submit(MultivaluedMap<String, String> form, Optional<UploadedFormFile> file) {
    ImportFlow flow = new ImportFlow(new UnsavedImport(), WORDING, LAYOUT);
    Response response =
        flow.submit(
            new FormData(form),
            file,
            result -> {
              result.preview().taken().forEach(row -> saved.add(row.cells()));
              return Response.noContent().build();
            });
    if (response.hasEntity()) {
      html = TestPageRenderer.html(response);
    }
  }

  private void upload(String csv) {
    submit(
        new MultivaluedHashMap<>(),
        Optional.of(new UploadedFormFile("ours.csv", ByteString.utf8(csv), false)));
  }

  /** Submits the preview's form as a browser would, with some fields changed. */
  private void press(String button, String... changes) {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    for (String field :
        List.of(
            "type=\"hidden\" name=\"([^\"]+)\" value=\"([^\"]*)\"",
            "<select[^>]* name=\"([^\"]+)\"(?:(?!</select>).)*?value=\"([^\"]*)\" selected")) {
      Pattern.compile(field, Pattern.DOTALL)
          .matcher(html)
          .results()
          .forEach(found -> form.putSingle(found.group(1), found.group(2)));
    }
    form.putSingle("do", button);
    for (int i = 0; i < changes.length; i += 2) {
      form.putSingle(changes[i], changes[i + 1]);
    }
    submit(form, Optional.empty());
  }

  @Test
  void account_for_every_row_and_save_those_that_are_taken() {
    upload("Date,Event,NHS <number>\n1/1/26,Seen <b>,1\n31/2/26,Rang,1\n,,1\n,,1\n");

    assertThat(html)
        .contains("5 rows read", "1 row to import", "4 rows left out", "Seen &lt;b&gt;")
        .contains(
            "Rows 4 to 5", "is not a real date", "Not imported: column C, “NHS &lt;number&gt;”");
    press("take");
    assertThat(saved).containsExactly(List.of("1 January 2026", "", "", "Seen <b>", ""));
  }

  @Test
  void let_the_user_match_columns_but_save_only_what_was_previewed() {
    upload("Date,Born,Remark\n1/1/26,4/3/2019,Seen\n");
    assertThat(html).doesNotContain("Save entries");

    press("preview", "column-1-C", "event");
    assertThat(html).contains("1 January 2026", "Save entries");
    press("take", "column-1-A", "", "column-1-B", "day");
    assertThat(html).contains("4 March 2019", "Check it, then save");
    assertThat(saved).isEmpty();
    press("take");
    assertThat(saved).hasSize(1);
  }

  @Test
  void say_why_a_file_cannot_be_read() {
    upload("%PDF-1.7");
    assertThat(html).contains("This file is a PDF").doesNotContain("name=\"read\"");
  }

  @Test
  void escape_the_headings_and_examples_of_columns_once() {
    upload("Date,Event,A & <B>\n1/1/26,Seen,C & <D>\n");
    assertThat(html).contains("Column C: A &amp; &lt;B&gt;</label>", "“C &amp; &lt;D&gt;”</div>");
  }

  @Test
  void offer_each_sheet_and_each_value_to_match() {
    ImportColumn status =
        new ImportColumn(
            "status", "Status", true, List.of(), false, List.of(new ImportOption("done", "Done")));
    ImportPreview<String> result =
        new ImportPreview<>(
            List.of(status),
            List.of(),
            Set.of(),
            List.of(sheet(1, "A & B", true), sheet(2, "Old", false)),
            List.of(new ImportPreview.ValueMatch("status", "<ok>", 1, "done", 1)),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of());
    RowReport none = new RowReport(List.of(), 0);
    ImportPage page =
        new ImportPage(
            WORDING, List.of(new ImportPage.Preview("ours.xlsx", "", "", result, none, none)));

    assertThat(TestPageRenderer.page("imports/import.vm", LAYOUT, page))
        .contains(
            "name=\"sheet-1\" type=\"checkbox\" value=\"yes\" checked",
            "name=\"sheet-2\" type=\"checkbox\" value=\"yes\">",
            "Import “A &amp; B” (1 row)</label>",
            "Status: “&lt;ok&gt;” in “A &amp; B” (1 row)</label>",
            "<option value=\"done\" selected>")
        .doesNotContain("Options");
  }

  private static ImportPreview.SheetMatch sheet(int number, String name, boolean included) {
    return new ImportPreview.SheetMatch(
        number, name, false, included, 1, 1, List.of(1), false, List.of(), List.of());
  }
}
