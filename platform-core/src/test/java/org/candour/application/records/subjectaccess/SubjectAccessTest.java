package org.candour.application.records.subjectaccess;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.candour.application.SearchScenario;
import org.candour.application.Siblings;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.store.ReadKind;
import org.candour.application.records.subjectaccess.Selection.Scope;
import org.candour.application.records.subjectaccess.SubjectAccessResults.Result;
import org.candour.engine.Northshire;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A subject access request")
class SubjectAccessTest {
  private static final PersonQuery ZOE = new PersonQuery(List.of("Zoe OBrien"), Optional.empty());

  /** Zoë has her own case, and is a neighbour in another family's. One meeting discussed both. */
  private record Families(SearchScenario at, String own, String other, FileView report) {
    private static @Nullable Families shared;

    /** Returns one instance for the tests that neither change it nor read its access log. */
    static Families shared(TestStore db) throws IOException {
      if (shared == null) {
        shared = on(db);
      }
      return shared;
    }

    static Families on(TestStore db) throws IOException {
      SearchScenario at = SearchScenario.on(db);
      String own = at.refer("Zoë O’Brien", "She fell at Siân Reed's flat.");
      String other = at.refer("Kit Hawthorn", "Kit has epilepsy.\nZoë O’Brien called for help.");
      at.addToAgenda(own);
      at.addToAgenda(other);
      at.minute(own, "The panel heard from SIAN REED.");
      at.minute(other, "Kit moved to a foster home.");
      at.minute(at.reference(), "An unrelated inquest.");
      at.minute(SearchScenario.OTHER_BUSINESS, "The budget was agreed.\nZoe O'Brien complained.");
      at.confirmMinutes();
      FileView report =
          at.attach(new AttachmentTarget.InCase(own), "sian_reed-statement.txt", "I was out.");
      at.attach(at.atMeeting(), "ZoeOBrien complaint.txt", "Dear panel.");
      at.attach(at.atMeeting(), "Hawthorn genogram.txt", "Another family.");
      at.note("manager", own, "Ring the school.");
      return new Families(at, own, other, report);
    }

    Selection selection(Set<String> omittedFiles) {
      Map<RecordId, Scope> records = new LinkedHashMap<>();
      records.put(caseId(own), Scope.WHOLE);
      records.put(caseId(other), Scope.EXTRACTS);
      records.put(new RecordId(RecordId.Kind.MEETING, "panel/" + at.meeting()), Scope.WHOLE);
      return new Selection(ZOE, records, omittedFiles, Map.of(), Map.of());
    }

    /** The bundle's entries; a Word document is given as the XML of all its parts. */
    Map<String, String> download(Set<String> omittedFiles, String... redact) throws IOException {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      SubjectAccessService service = at.casework().subjectAccess();
      (redact.length == 0
              ? service.bundle(at.manager(), selection(omittedFiles), at.attachments())
              : service.redactedCopy(at.manager(), selection(omittedFiles), List.of(redact)))
          .orElseThrow()
          .writeTo(out);
      return unzip(out.toByteArray());
    }
  }

  private static RecordId caseId(String reference) {
    return new RecordId(RecordId.Kind.CASE, reference);
  }

  private static Map<String, String> unzip(byte[] bytes) throws IOException {
    Map<String, String> entries = new TreeMap<>();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        byte[] content = zip.readAllBytes();
        entries.put(
            entry.getName(),
            entry.getName().endsWith(".docx")
                ? unzip(content).toString()
                : new String(content, StandardCharsets.UTF_8));
      }
    }
    return entries;
  }

  private static SubjectAccessResults search(SearchScenario at, TenantUser user, int page) {
    return at.casework().subjectAccess().search(user, ZOE, page).orElseThrow();
  }

  @Test
  void finds_the_person_in_cases_minutes_and_file_names(TestStore db) throws IOException {
    Families families = Families.shared(db);
    List<Result> results = search(families.at(), families.at().manager(), 1).results().rows();

    assertThat(results)
        .extracting(result -> result.id().key())
        .containsExactly(families.own(), families.other(), "panel/" + families.at().meeting());
    assertThat(results).extracting(Result::aboutPerson).containsExactly(true, false, false);
    assertThat(results.get(2).matches()).as("other business and one file name").isEqualTo(2);

    ListRows.Page<Result> second = search(families.at(), families.at().manager(), 2).results();
    assertThat(second.total()).isEqualTo(3);
    assertThat(second.rows()).isEmpty();
  }

  @Test
  void searches_minutes_and_own_notes_but_only_names_who_keeps_other_notes(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    at.note("nurse", at.reference(), "Ring Zoe OBrien.");

    SubjectAccessResults found = search(at, at.manager(), 1);
    assertThat(found.results().total()).isZero();
    assertThat(found.noteAuthors()).containsExactly("nurse");
    assertThat(search(at, at.conflictedColleague(at.reference()), 1).noteAuthors()).isEmpty();

    at.minute(at.reference(), "Zoë O’Brien lives next door.");
    String noted = at.refer("Jo Li", "A fall.");
    at.note("manager", noted, "Ring Zoë O’Brien.");

    assertThat(search(at, at.manager(), 1).results().rows())
        .extracting(result -> result.id().key())
        .containsExactlyInAnyOrder(at.reference(), noted);
  }

  @Test
  void bundles_the_record_minutes_and_files_but_nothing_of_other_families(TestStore db)
      throws IOException {
    Families families = Families.shared(db);
    Map<String, String> bundle = families.download(Set.of());

    assertThat(bundle.get("01-case-" + families.own() + ".docx"))
        .contains("She fell at Siân Reed", "The panel heard from SIAN REED.", "Ring the school.");
    assertThat(bundle.get("02-case-" + families.other() + ".docx")).contains("called for help");
    assertThat(bundle.get("03-meeting.docx")).contains("complained");
    assertThat(bundle)
        .containsEntry("attachments/01-sian_reed-statement.txt", "I was out.")
        .containsEntry("attachments/02-ZoeOBrien complaint.txt", "Dear panel.");
    assertThat(bundle.get("00-index.docx")).contains("also discussed other cases", "Not searched");
    assertThat(bundle.toString())
        .doesNotContain("Hawthorn", "epilepsy", "foster", "inquest", "budget", "Another family");
    assertThat(families.download(Set.of(families.report().id())).toString())
        .doesNotContain("I was out.");
  }

  @Test
  void redacts_all_generated_text_and_lists_the_attachments_it_leaves_out(TestStore db)
      throws IOException {
    Families families = Families.shared(db);
    Map<String, String> copy = families.download(Set.of(), "Sian Reed");

    assertThat(copy.keySet()).hasSize(4).allMatch(name -> name.endsWith(".docx"));
    assertThat(copy.toString())
        .doesNotContainPattern("(?iu)(?<![a-z])(si[aâ]n|reed)(?![a-z])")
        .doesNotContain("I was out.")
        .contains("The panel heard from [redacted].", "Zoë O’Brien");
    assertThat(copy.get("00-index.docx")).contains("[redacted]-statement.txt", "redact by hand");
  }

  @Test
  void suggests_the_names_it_knows_except_the_requesters(TestStore db) throws IOException {
    Families families = Families.shared(db);
    SearchScenario at = families.at();
    BundlePreview preview =
        at.casework()
            .subjectAccess()
            .preview(at.manager(), families.selection(Set.of()))
            .orElseThrow();

    assertThat(preview.names()).containsExactly("Kit Hawthorn");
    assertThat(preview.professionals()).contains("manager").doesNotContain("officer");
    assertThat(preview.files()).hasSize(2);
  }

  @Test
  void is_logged_without_the_names_and_refused_to_members_and_for_a_conflict_of_interest(
      TestStore db) throws IOException {
    Families families = Families.on(db);
    SearchScenario at = families.at();

    search(at, at.manager(), 1);
    families.download(Set.of());
    families.download(Set.of(), "Sian Reed");

    assertThat(at.accessLog(families.other()))
        .filteredOn(row -> row.kind() == ReadKind.SUBJECT_ACCESS)
        .extracting(ListRows.AccessLogRow::part)
        .containsExactlyInAnyOrder(
            "search", "preparing a bundle", "bundle downloaded", "redacted copy downloaded");

    SubjectAccessService service = at.casework().subjectAccess();
    Selection selection = families.selection(Set.of());
    TenantUser member = at.panel().user("nurse");
    TenantUser conflicted = at.conflictedColleague(families.own());

    assertThat(service.search(member, ZOE, 1)).isEmpty();
    assertThat(search(at, conflicted, 1).results().rows())
        .extracting(result -> result.id().key())
        .contains(families.other())
        .doesNotContain(families.own());
    for (TenantUser refused : List.of(member, conflicted)) {
      assertThat(service.preview(refused, selection)).isEmpty();
      assertThat(service.bundle(refused, selection, at.attachments())).isEmpty();
      assertThat(service.redactedCopy(refused, selection, List.of())).isEmpty();
    }
  }

  @Test
  void says_what_is_about_a_sibling_in_the_full_bundle_but_not_in_the_copy_that_is_sent(
      TestStore db) throws IOException {
    SearchScenario at = SearchScenario.on(db);
    Siblings siblings = Siblings.in(at.panel(), Northshire.FIRST, at.reference());
    Selection selection =
        new Selection(
            new PersonQuery(List.of("Evie Hartwell"), Optional.empty()),
            Map.of(caseId(at.reference()), Scope.WHOLE),
            Set.of(),
            Map.of(),
            Map.of());

    for (List<String> redact : List.of(List.<String>of(), List.of("Oscar Hartwell"))) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      SubjectAccessService service = siblings.casework().subjectAccess();
      (redact.isEmpty()
              ? service.bundle(at.manager(), selection, at.attachments())
              : service.redactedCopy(at.manager(), selection, redact))
          .orElseThrow()
          .writeTo(out);
      assertThat(unzip(out.toByteArray()).toString().contains("is also about"))
          .isEqualTo(redact.isEmpty());
    }
  }
}
