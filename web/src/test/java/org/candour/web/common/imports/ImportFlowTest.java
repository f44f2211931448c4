package org.candour.web.common.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.rendered;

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
import org.candour.application.common.imports.ImportRow;
import org.candour.application.common.imports.ImportTarget;
import org.candour.application.common.imports.TableImport;
import org.candour.application.common.imports.TableImporter;
import org.candour.document.read.table.TableFile;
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
  private static final Page LAYOUT = CaseHeader.subpage(CasePageFixture.any().view(), "Import");

  /** The smallest import that gives access. */
  private static final class Members
      implements ImportTarget<String>, ImportTarget.RowParser<String> {
    @Override
    public List<ImportColumn> columns() {
      return List.of(
          ImportColumn.optional("name", "Name"),
          ImportColumn.optional("status", "Status")
              .withValues(new ImportOption("current", "Current")));
    }

    @Override
    public RowParser<String> parser(Set<String> options) {
      return this;
    }

    @Override
    public List<String> headings() {
      return List.of("Name");
    }

    @Override
    public List<String> describe(String name) {
      return List.of(name);
    }

    @Override
    public boolean grantsAccess(String name) {
      return true;
    }

    @Override
    public Optional<String> parse(ImportRow row) {
      row.headed("status").ifPresent(cell -> row.meaning("status", cell, ""));
      return Optional.of(row.line("name"));
    }

    @Override
    public Optional<String> problem(List<String> taken) {
      return Optional.empty();
    }
  }

  /** Previews for real, and saves nowhere. */
  private record UnsavedImport(ImportTarget<?> target) implements TableImport {
    @Override
    public TenantUser user() {
      return new TenantUser(new PartnershipId("here"), new PersonId("manager"));
    }

    @Override
    public ImportPreview<?> preview(TableFile file, ImportChoices choices) {
      return TableImporter.preview(file, target, choices);
    }

    @Override
    public Outcome<ImportResult> confirm(TableFile file, ImportChoices choices) {
      return new Outcome.Done<>(new ImportResult(preview(file, choices), true, List.of()));
    }
  }

  private final List<List<String>> saved = new ArrayList<>();
  private String html = "";
  private ImportTarget<?> target = TARGET;

  private void submit(MultivaluedMap<String, String> form, Optional<UploadedFormFile> file) {
    ImportFlow flow = new ImportFlow(new UnsavedImport(target), WORDING, LAYOUT);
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
  void save_a_clean_list_from_its_first_preview() {
    target = new Members();
    upload("Name\nAnn\n");
    assertThat(html).doesNotContain("who has left");
    press("take");
    upload("Name,Team\nBo,North\n");
    press("take", "leavers", "no");
    assertThat(saved).containsExactly(List.of("Ann"), List.of("Bo"));
  }

  @Test
  void give_no_access_until_the_user_rules_out_leavers() {
    target = new Members();
    upload("Name,<Gone>\nBo,x\n");
    assertThat(html).contains("Column B, “&lt;Gone&gt;”, is not imported.", "Save entries");
    press("take");
    assertThat(html).contains("Select whether any of these").containsOnlyOnce("id=\"leavers\"");
    press("take", "leavers", "yes");
    assertThat(html).contains("Leave out the people who have left");
    assertThat(saved).isEmpty();
  }

  @Test
  void show_each_remark_beside_its_row() {
    upload("Date,Time,Event\n1/1/26,25:00,Visited\n2/1/26,,Rang\n");
    assertThat(html).containsSubsequence("Visited", "Check row 2", "not a real time", "Rang");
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
            List.of(new ImportPreview.ValueMatch("status", "<ok>", 1, "done", 1, false)),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of());
    RowReport none = new RowReport(List.of(), 0);
    ImportPage page =
        new ImportPage(
            WORDING,
            List.of(new ImportPage.Preview("ours.xlsx", "", "", result, none, none, List.of())));

    assertThat(rendered("imports/import.vm", page))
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

  @Test
  void save_with_newly_matched_values_unless_something_unseen_results() {
    target = new Members();
    upload("Name,Status\nAnn,Active\n");
    assertThat(html).contains("Save entries");
    press("take");
    assertThat(html).contains("every row is left out");
    press("take", "value-0", "current");
    upload("Name,Status,Gone\nBo,Active,x\n");
    press("take", "value-0", "current", "leavers", "no");
    assertThat(html).contains("Check it, then save", "who has left");
    assertThat(saved).containsExactly(List.of("Ann"));
  }

  @Test
  void keep_a_match_while_its_text_is_out_of_the_preview() {
    target = new Members();
    upload("Name,Status\nBo,Serving\n");
    press("preview", "value-0", "current");

    press("preview", "column-1-B", "", "sheet-1", "yes");
    assertThat(html).doesNotContain("Match the values");
    press("preview", "column-1-B", "status", "sheet-1", "yes");

    assertThat(html).containsPattern("value=\"current\" selected");
  }
}
