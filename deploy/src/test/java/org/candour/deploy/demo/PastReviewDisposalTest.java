package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.done;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.HistoryCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportChoices.ColumnText;
import org.candour.application.common.imports.ImportResult;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.history.HistoryContents;
import org.candour.application.reporting.history.HistoryService;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.document.read.table.TableReader;
import org.candour.domain.time.ReportPeriod;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("Disposing of an imported review")
class PastReviewDisposalTest {
  private static final TenantUser UNIT = JointAuditFixture.manager("aldermere");
  private static final String TRACKER =
      """
      Ref,Pseudonym,Referred,Decision date,Published,Themes
      RR Quill,Child Yorick,15/5/2024,5/6/2024,3/9/2024,Information sharing
      RR 2,Child B,1/6/2026,5/6/2026,,
      """;

  @AutoClose private final DemoFixture demo = DemoFixture.withPeople();
  private final HistoryService history = demo.casework.history();

  @Test
  void erases_its_words_and_leaves_every_figure_as_it_was() throws Exception {
    JointAuditFixture fixture = new JointAuditFixture(demo);
    fixture.open("aldermere", "Aldermere Safeguarding Partnership", List.of());
    save(HistoryContents.REVIEWS, TRACKER);
    ImportResult plan =
        save(
            HistoryContents.ACTIONS,
            "Review,Action,Agency,Status,Date completed\nRR Quill,Brief the Pellam ward.,police,Completed,1/10/2024\n");
    PastReview due = history.list(UNIT, true, 1).orElseThrow().rows().get(0).review();
    PastReview recent = history.list(UNIT, false, 1).orElseThrow().rows().get(0).review();
    List<String> before = figures();
    assertThat(due.items()).as("%s", plan).hasSize(1);
    assertThat(before).contains("REFERRALS 1", "ACTIONS_COMPLETED 1");
    assertRefused(dispose(recent), "due for disposal");

    done(dispose(due));

    assertThat(figures()).isEqualTo(before);
    assertThat(fixture.rowsOf("aldermere")).doesNotContain("RR Quill", "Yorick", "Pellam");
    assertThat(history.countDueForDisposal(UNIT)).isZero();

    save(HistoryContents.REVIEWS, TRACKER + "RR 3,Child C,2/6/2026,5/6/2026,,\n");
    assertThat(figures()).as("after the old tracker is imported again").isEqualTo(before);

    done(
        history.remove(
            UNIT,
            new HistoryCommand.RemoveHistory(due.id(), Optional.empty(), "A duplicate."),
            CommandOptions.now()));
    assertThat(figures()).contains("REFERRALS 0");
  }

  private Outcome<Integer> dispose(PastReview review) {
    return history.remove(
        UNIT,
        new HistoryCommand.RemoveHistory(review.id(), Optional.empty(), "It is due.", true),
        CommandOptions.now());
  }

  private ImportResult save(HistoryContents contents, String csv) throws Exception {
    return done(
        history
            .importer(UNIT, contents)
            .orElseThrow()
            .confirm(
                TableReader.read(csv.getBytes(StandardCharsets.UTF_8)),
                new ImportChoices(
                    Map.of(), Map.of(new ColumnText("type", ""), "rapid-review"), Set.of())));
  }

  private List<String> figures() {
    return demo.read(
        UNIT,
        request -> {
          Figures figures =
              Figures.of(
                  request.framework(),
                  new ReviewSummaryQuery(request).read(),
                  ReportPeriod.yearTo(LocalDate.of(2025, 3, 31)));
          return Stream.of(Measure.values())
              .map(measure -> measure.name() + " " + figures.count(measure))
              .toList();
        });
  }
}
