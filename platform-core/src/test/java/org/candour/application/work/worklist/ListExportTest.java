package org.candour.application.work.worklist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.application.Casework;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.RequestedReturnsFixture;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.DelayCommand;
import org.candour.application.common.command.LeadCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.store.DueRow;
import org.candour.application.common.store.progress.ReviewFilter;
import org.candour.application.common.store.progress.TaskRepository;
import org.candour.application.reviews.actions.ActionSearchCriteria;
import org.candour.document.write.xlsx.SpreadsheetDownload;
import org.candour.document.write.xlsx.WorkbookReadBack;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.persistence.BulkCaseInserter;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A list as a spreadsheet")
class ListExportTest {
  private static final ListRows.WorkFilter ALL =
      new ListRows.WorkFilter(false, ListRows.WorkFilter.Due.ALL);

  private static List<List<String>> rows(SpreadsheetDownload file) throws IOException {
    List<List<String>> rows = WorkbookReadBack.rows(file.content(), 0);
    return rows.subList(1, rows.size());
  }

  private static List<String> column(SpreadsheetDownload file, int column) throws IOException {
    return rows(file).stream().map(row -> row.get(column)).toList();
  }

  @Test
  void is_named_for_its_partnership_and_filter_but_never_for_typed_text(TestStore db) {
    Casework casework = RequestedReturnsFixture.referred(db).casework();
    TenantUser ann = db.user("ann");
    Framework policy = casework.partnerships().caller(ann).orElseThrow().framework();
    ReviewType type = policy.caseTypes().get(0);
    ListService lists = casework.lists();
    CaseListFilter chosen = new CaseListFilter("open", new ReviewFilter(type.id(), "", ""));
    CaseListFilter typed = new CaseListFilter("Reed", new ReviewFilter("Reed", "Reed", "Reed"));
    String start = " (" + policy.name();

    assertThat(lists.casesFile(ann, "", CaseListFilter.NONE, List.of()).name())
        .startsWith("cases-")
        .endsWith(start + ")");
    assertThat(lists.casesFile(ann, "", chosen, List.of()).name())
        .endsWith(start + ", Live, " + type.name() + ")");
    assertThat(lists.casesFile(ann, "Reed", typed, List.of()).name())
        .endsWith(start + ", Search results)");
    assertThat(
            lists
                .dueFile(ann, new ListRows.WorkFilter(true, ListRows.WorkFilter.Due.OVERDUE))
                .name())
        .endsWith(start + ", Mine, Overdue)");
    assertThat(
            casework
                .actions()
                .file(
                    ann,
                    new ActionSearchCriteria(
                        "Reed", type.id(), ActionSearchCriteria.ProgressFilter.CLOSED, "Reed"))
                .name())
        .endsWith(start + ", Closed, " + type.name() + ", Search results)");
  }

  @Test
  @Tag("long")
  void has_every_case_once_the_newest_first_and_those_of_a_reference(TestStore db)
      throws IOException {
    RequestedReturnsFixture at = RequestedReturnsFixture.referred(db);
    TenantUser ann = db.user("ann");
    ListService lists = at.casework().lists();
    BulkCaseInserter.openCases(db, 0, 1_100);
    List<String> references = column(lists.casesFile(ann, "", CaseListFilter.NONE, List.of()), 0);
    assertEquals(1_101, new HashSet<>(references).size());
    assertEquals(1_101, references.size());
    List<String> bulk =
        references.stream().filter(reference -> reference.startsWith("B-")).toList();
    assertEquals("B-1099", bulk.get(0));
    assertEquals("B-0", bulk.get(1_099));
    assertEquals(
        List.of(at.reference()),
        column(lists.casesFile(ann, at.reference(), CaseListFilter.NONE, List.of()), 0));
    assertEquals(
        List.of("B-7", at.reference()),
        column(
            lists.casesFile(
                ann, "", CaseListFilter.NONE, List.of("B-7", at.reference(), "nowhere")),
            0));
    CaseListFilter live = new CaseListFilter("open", ReviewFilter.NONE);
    assertEquals(references, column(lists.casesFile(ann, "", live, List.of()), 0));
    String type =
        lists.cases(ann, at.reference(), 1).rows().get(0).reviews().get(0).progress().type();
    CaseListFilter ofType = new CaseListFilter("", new ReviewFilter(type, "", ""));
    assertEquals(List.of(at.reference()), column(lists.casesFile(ann, "", ofType, List.of()), 0));
  }

  @Test
  @Tag("long")
  void has_every_deadline_once_even_when_many_share_a_timestamp(TestStore db) throws IOException {
    RequestedReturnsFixture at = RequestedReturnsFixture.referred(db);
    TenantUser ann = db.user("ann");
    List<DueRow> rows =
        IntStream.range(0, 1_100)
            .mapToObj(
                i ->
                    new DueRow(
                        Optional.of("review-1"),
                        "R-" + i,
                        "x",
                        "post:manager",
                        0,
                        "1@" + i,
                        TestStore.NOW.plusSeconds(i < 400 ? i : 3_600),
                        "open"))
            .toList();
    String id = db.openCase(db.here());
    db.run(tx -> tx.dueDates().replace(db.here(), id, rows));
    db.repository(TaskRepository.class).replace(db.here(), id, WorkListTest.tasksFor(rows));
    for (ListRows.WorkFilter wanted :
        List.of(ALL, new ListRows.WorkFilter(true, ListRows.WorkFilter.Due.WEEK))) {
      Map<String, Long> rules =
          rows(at.casework().lists().dueFile(ann, wanted)).stream()
              .flatMap(row -> row.stream().skip(2)) // the reference also starts with R-
              .filter(rule -> rule.startsWith("R-"))
              .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
      assertEquals(1_100, rules.size(), wanted::toString);
      assertEquals(
          List.of(),
          rules.entrySet().stream().filter(rule -> rule.getValue() > 1).limit(5).toList(),
          wanted::toString);
    }
  }

  @Test
  void omits_cases_the_user_cannot_access(TestStore db) throws IOException {
    PanelFixture at = PanelFixture.appointed(db);
    String reference = DecidedCase.referred(at);
    at.holds("head", "schools");
    TenantUser head = at.user("head");
    ListService lists = at.casework().lists();
    assertEquals(List.of(), rows(lists.casesFile(head, "", CaseListFilter.NONE, List.of())));
    assertEquals(
        List.of(), rows(lists.casesFile(head, "", CaseListFilter.NONE, List.of(reference))));
    assertFalse(rows(at.casework().lists().dueFile(head, ALL)).toString().contains(reference));
    TenantUser manager = at.user("manager");
    assertEquals(1, rows(lists.casesFile(manager, "", CaseListFilter.NONE, List.of())).size());
    assertTrue(rows(at.casework().lists().dueFile(manager, ALL)).toString().contains(reference));
  }

  @Test
  void names_each_cases_lead_officer(TestStore db) throws IOException {
    PanelFixture at = PanelFixture.appointed(db);
    String reference = DecidedCase.referred(at);
    TenantUser manager = at.user("manager");
    ListService lists = at.casework().lists();
    assertThat(rows(lists.dueFile(manager, ALL)))
        .isNotEmpty()
        .noneMatch(row -> row.contains("manager"));

    var lead = new LeadCommand.SetLeadOfficer(Optional.of(manager.person()), Optional.empty());
    done(at.casework().leads().execute(manager, reference, lead, CommandOptions.now()));

    assertThat(rows(lists.dueFile(manager, ALL)))
        .filteredOn(row -> row.contains(reference))
        .isNotEmpty()
        .allSatisfy(row -> assertThat(row).endsWith("manager"));
  }

  @Test
  void gives_a_reviews_delay_beside_its_deadlines(TestStore db) throws IOException {
    RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);
    LocalDate today = LondonTime.dayOf(TestStore.NOW);
    done(
        asked.does(
            "ann",
            new DelayCommand.StartDelay(
                "review-1",
                DelayKind.INQUEST,
                today,
                today.plusDays(9),
                "The coroner has yet to sit."),
            CommandOptions.now()));
    String sheet = rows(asked.casework().lists().dueFile(db.user("ann"), ALL)).toString();
    assertTrue(sheet.contains("for an inquest since"), sheet);
  }
}
