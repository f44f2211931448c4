package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.PanelFixture.refused;
import static org.candour.application.reviews.reports.ReportFixture.REVIEW;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CommentCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Northshire;
import org.candour.engine.RecordCopy;
import org.candour.engine.documents.Comments;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.tasks.Task;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A report that is sent for comment")
class ReportCommentsTest {
  private static final CommentCommand SEND =
      ReportService.circulation(REVIEW, LocalDate.of(2026, 1, 21), "Please read it.");

  private static Outcome<ReportCommentsView> execute(
      ReportFixture at, String person, CommentCommand command) {
    return at.casework()
        .reports()
        .comment(at.user(person), at.decided().reference(), command, CommandOptions.now());
  }

  private static CommentCommand comment(int version, String text) {
    return new CommentCommand.CommentOnDraft(
        REVIEW, CommentEvent.REPORT, version, Optional.empty(), text.isEmpty(), "", text);
  }

  private static Optional<String> copy(ReportFixture at, String person, int version) {
    return at.casework()
        .reports()
        .comments(at.user(person), at.decided().reference(), REVIEW, Optional.of(version))
        .flatMap(ReportCommentsView::copy)
        .map(copy -> copy.opening() + " " + copy.sections());
  }

  private static List<String> tasks(ReportFixture at, String person) {
    return at
        .casework()
        .cases()
        .queries()
        .read(
            at.user(person),
            request -> TaskQuery.of(request).personal(Task.Kind.COMMENT, Task.Kind.ANSWER_COMMENTS))
        .orElseThrow()
        .stream()
        .map(item -> item.task().name())
        .toList();
  }

  private static void write(ReportFixture at, String text) {
    done(at.save("manager", "analysis", text, at.view("manager").status().revision("analysis")));
  }

  @Test
  void goes_as_a_fixed_copy_to_the_deciders_who_can_read_it(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    db.giveAddress("inspector");
    at.decided()
        .at()
        .changeAccess("manager", at.decided().reference(), Commands.conflict("nurse", "A cousin."));
    write(at, "First thoughts.");
    assertThat(refused(execute(at, "director", SEND))).contains("Only the business unit");
    assertThat(
            refused(
                execute(
                    at,
                    "manager",
                    ReportService.circulation(REVIEW, LocalDate.of(2026, 1, 1), ""))))
        .contains("today or later");

    assertThat(done(execute(at, "manager", SEND)).asked())
        .extracting(PersonId::value)
        .containsExactly("director", "inspector");
    assertThat(at.sendEmails().toString())
        .contains("ready for your comments", "report, comments")
        .doesNotContain("First thoughts", "Please read it");
    write(at, "Second thoughts.");
    at.onCase("manager", Commands.addRelative("Sam Reed", "father"));
    done(execute(at, "manager", SEND));

    assertThat(copy(at, "inspector", 1).orElseThrow())
        .contains("First thoughts.", "A fall.")
        .doesNotContain("Second thoughts.", "Sam Reed");
    assertThat(copy(at, "inspector", 2).orElseThrow()).contains("Second thoughts.", "Sam Reed");
    assertThat(copy(at, "inspector", 3)).isEmpty();
    assertThat(tasks(at, "inspector")).containsExactly("Comment on the outcome report");
    done(execute(at, "inspector", comment(2, "The police were not told.")));
    for (String outsider : List.of("nurse", "officer")) {
      assertThat(copy(at, outsider, 1)).isEmpty();
      assertThat(tasks(at, outsider)).isEmpty();
      assertThat(execute(at, outsider, comment(1, "Mine."))).isInstanceOf(Outcome.NotFound.class);
    }
    assertThat(
            at.casework()
                .cases()
                .view(at.user("officer"), at.decided().reference())
                .orElseThrow()
                .history())
        .noneMatch(entry -> entry.event() instanceof CommentEvent);
  }

  @Test
  void holds_nothing_up_and_its_signer_sees_what_is_unanswered(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    done(execute(at, "manager", SEND));
    assertThat(refused(execute(at, "nurse", comment(2, "Too soon."))))
        .contains("has not been sent");
    done(execute(at, "inspector", comment(1, "")));
    done(execute(at, "nurse", comment(1, "The date is wrong.")));
    long second =
        done(execute(at, "nurse", comment(1, "Add the GP.")))
            .report()
            .comments()
            .all()
            .get(2)
            .entry()
            .sequence();
    assertThat(tasks(at, "inspector")).isEmpty();
    assertThat(tasks(at, "manager")).containsExactly("Answer the comments on the outcome report");
    var answer =
        new CommentCommand.AnswerComment(REVIEW, CommentEvent.REPORT, second, true, "Added.");
    assertThat(refused(execute(at, "inspector", answer)))
        .contains("Only the business unit and the signer");
    done(execute(at, "manager", answer));

    long submission = at.submit();
    done(execute(at, "inspector", comment(1, "One more point.")));
    ReportView toSign = at.view("director");
    assertThat(toSign.outdated()).isFalse();
    assertThat(toSign.comments().all())
        .filteredOn(Comments.Comment::awaitsAnswer)
        .extracting(Comments.Comment::text)
        .containsExactly("The date is wrong.", "One more point.");
    at.check("director");
    done(at.execute("director", new ReportCommand.SignOffReport(REVIEW, submission)));

    assertThat(tasks(at, "manager")).isEmpty();
    assertThat(tasks(at, "director")).isEmpty();
    assertThat(refused(execute(at, "nurse", comment(1, "Too late.")))).contains("signed off");
    assertThat(refused(execute(at, "manager", SEND))).contains("signed off");
  }

  @Test
  void loses_from_its_copy_what_is_later_hidden_or_erased(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    at.onCase(
        "manager",
        new FamilyCommand.AddRelative(
            Map.of(
                "name",
                new Value.Text("Jo Quill"),
                "relationship",
                new Value.Choice("mother"),
                "address",
                new Value.Text("4 Quince Lane"))));
    long added =
        at.caseView().history().stream()
            .filter(entry -> entry.event() instanceof FamilyEvent.RelativeAdded)
            .findFirst()
            .orElseThrow()
            .sequence();
    write(at, "Jo Quill moved to 4 Quince Lane in March.");
    done(execute(at, "manager", SEND));
    write(at, "Rewritten.");
    assertThat(copy(at, "nurse", 1).orElseThrow()).contains("Jo Quill moved to 4 Quince Lane");

    at.onCase(
        "manager",
        new FamilyCommand.ChangeFamilyMember(
            "relative-1", Map.of(FamilyFields.DO_NOT_CONTACT, new Value.YesNo(true))));
    assertThat(copy(at, "nurse", 1).orElseThrow())
        .contains("Jo Quill moved")
        .doesNotContain("Quince");

    at.onCase("manager", Commands.erase(added, "name", "Recorded in error."));
    assertThat(copy(at, "manager", 1).orElseThrow()).contains("in March").doesNotContain("Quill");
  }

  @Test
  void names_an_empty_optional_section_and_still_goes_for_sign_off(TestStore db) {
    ReviewType type = ReportFixture.policy().pathway("rapid").orElseThrow();
    ReportTemplate report = type.report().orElseThrow();
    ReportTemplate optional =
        RecordCopy.with(
            report,
            "sections",
            report.sections().stream()
                .map(section -> RecordCopy.with(section, "optional", true))
                .toList());
    var at =
        new ReportFixture(
            DecidedCase.on(db),
            Northshire.version(
                1,
                LocalDate.of(2026, 1, 1),
                RecordCopy.with(type, "report", Optional.of(optional))));
    at.check("manager");

    ReportView sent =
        done(at.execute("manager", new ReportCommand.SubmitReport(REVIEW, Optional.empty())));

    assertThat(sent.emptySections()).extracting(ReportSection::id).containsExactly("analysis");
    write(at, "Nothing was shared.");
    assertThat(at.view("manager").emptySections()).isEmpty();
  }
}
