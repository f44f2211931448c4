package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ChaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.reporting.board.ExplainedLateList;
import org.candour.application.work.waiting.WaitingList;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.proof.ByteString;
import org.candour.web.cases.TaskLinks;
import org.candour.web.work.waiting.WaitingRow;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@Tag("long")
@DisplayName("A report that is with an outside body")
class OutsideReplyTest {
  private static final String POLICY =
      """
      partnership: northshire
      name: Northshire
      version: 1
      in force from: 2026-01-01
      changes: First version.
      documents: { Handbook: Northshire Handbook }
      calendar: { bank holidays: england-and-wales, day of receipt: day 0 }
      tags: { business-unit: the business unit }
      agencies: { council: { name: Council } }
      posts: { manager: { name: Manager, agency: council, is: business-unit } }
      outside: { inspectorate: Inspectorate of Reviews }
      rules:
        - { rule: NS-G-01, says: The handbook applies., cites: "Handbook, Reviews", level: refuse }
      facts: { name: { name: Name, takes: short text } }
      reviews:
        review:
          name: Review
          concept: learning review
          rule: NS-G-01
          referral: { rule: NS-G-01, facts: [name] }
          steps:
            draft: { duty: Report written, who: manager, rule: NS-G-01, asks: { paper: { name: Report, takes: document, rule: NS-G-01 } } }
            sign:
              decision: Sign-off
              who: manager
              after: [draft]
              rule: NS-G-01
              options: { agreed: Signed off }
              if they disagree: not set
              asks: { paper: { name: Report, takes: document, rule: NS-G-01, signs off: draft } }
            sent: { duty: Report sent, who: manager, after: [sign], tells: inspectorate, rule: NS-G-01 }
            reply:
              endorsement: Inspectorate's reply
              on: sign
              who: inspectorate
              after: [sent]
              rule: NS-G-01
              outcomes:
                publish: { name: Publish, then: goes on }
                amend: { name: Amend, then: goes on, needs a new version: yes }
                resubmit: { name: Resubmit, then: goes back, reopens: [draft], the rest stands: yes }
              silence means: waits
            family: { duty: Tell the family, who: manager, after: [{ reply: amend }], rule: NS-G-01, for each: family member }
            published: { duty: Report published, who: manager, after: [reply], rule: NS-G-01, publishes: { as: review, document: paper } }
      """;

  private static WaitingList waiting(World world) {
    return world.casework().waiting().list(world.manager(), false, 1).orElseThrow();
  }

  private static String paper(World world) {
    return world
        .casework()
        .boardOverview()
        .paper(world.manager(), Optional.empty(), false)
        .orElseThrow()
        .toString();
  }

  private static String overview(World world) {
    return world.casework().boardOverview().today(world.manager()).orElseThrow().paper().toString();
  }

  private static void playUntilSent(World world, Simulation simulation, String reference) {
    while (CaseState.read(world, reference).current().stream()
        .noneMatch(task -> task.step().equals("reply"))) {
      assertThat(simulation.isPlaying()).isTrue();
      simulation.playOneAct();
    }
  }

  private static CaseView reply(World world, String reference, String outcome) {
    return world.execute(
        world.manager(),
        reference,
        new DecisionCommand.Endorse("review-1", "reply", outcome, Map.of()));
  }

  @Test
  void is_reported_as_sent_back_while_it_is_rewritten_and_once_it_is_sent_again() throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, ByteString.utf8(POLICY), 1);
      Simulation simulation = new Simulation(world, Observer.NONE);
      String reference = simulation.refer(world.reviewTypes().get(0), Plot.Depth.DEEP);
      playUntilSent(world, simulation, reference);
      world.clock().advance(Duration.ofDays(100));
      assertThat(List.of(paper(world), overview(world)))
          .noneMatch(text -> text.contains("resubmit"));

      reply(world, reference, "resubmit");
      String asked =
          "Inspectorate of Reviews asked on %s for the report to be resubmitted."
              .formatted(Sentence.day(LondonTime.dayOf(world.casework().now())));
      assertThat(paper(world)).contains(asked + " It has not been sent again.");
      world.clock().advance(Duration.ofDays(100));
      assertThat(
              List.of(
                  overview(world),
                  late(world).tables().late().toString(),
                  late(world).notes().values().toString()))
          .allMatch(text -> text.contains(asked + " It has not been sent again."));

      playUntilSent(world, simulation, reference);
      assertThat(paper(world)).contains("No reply is recorded. The " + asked);
      world.clock().advance(Duration.ofDays(100));
      assertThat(overview(world)).contains(asked + " It was sent again on ");
    }
  }

  @Test
  void leads_to_the_report_that_must_be_amended_and_tells_the_board_of_a_pause() throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, ByteString.utf8(POLICY), 1);
      Simulation simulation = new Simulation(world, Observer.NONE);
      String reference = simulation.refer(world.reviewTypes().get(0), Plot.Depth.DEEP);
      playUntilSent(world, simulation, reference);
      CaseView view = reply(world, reference, "amend");
      LocalDate today = LondonTime.dayOf(world.casework().now());
      world.execute(
          world.manager(),
          reference,
          new ContactCommand.PauseContact("The police", Optional.empty(), today.plusDays(200)));
      world.clock().advance(Duration.ofDays(100));

      assertThat(
              List.of(
                  paper(world),
                  overview(world),
                  late(world).tables().late().toString(),
                  late(world).notes().values().toString()))
          .allMatch(text -> text.contains("“Tell the family” is paused, because the family must"));
      assertThat(new TaskLinks(view).url("review-1", "published")).endsWith("/documents/paper");

      world.execute(world.manager(), reference, new ContactCommand.ResumeContact());
      assertThat(overview(world)).contains("Tell the family").doesNotContain("paused");
    }
  }

  @Test
  void is_on_waiting_for_others_and_in_the_board_paper_until_the_reply_comes() throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, ByteString.utf8(POLICY), 1);
      Simulation simulation = new Simulation(world, Observer.NONE);
      String reference = simulation.refer(world.reviewTypes().get(0), Plot.Depth.DEEP);
      while (CaseState.read(world, reference).current().stream()
          .noneMatch(task -> task.step().equals("reply"))) {
        assertThat(waiting(world).page().rows()).isEmpty();
        assertThat(simulation.isPlaying()).isTrue();
        simulation.playOneAct();
      }
      assertThat(paper(world)).contains("was sent to the Inspectorate of Reviews today.");
      world.clock().advance(Duration.ofDays(36));

      WaitingList list = waiting(world);
      assertThat(List.of(list.overdue(), list.soon(), list.total())).containsExactly(0L, 1L, 1L);
      WaitingRow row = WaitingRow.of(list.page().rows(), list.caller(), list.now(), "").get(0);
      assertThat(row.organisation()).isEqualTo("Inspectorate of Reviews");
      assertThat(row.controls())
          .map(WaitingRow.Control::text)
          .containsExactly("Record the reply", "Record a call");
      assertThat(
              world
                  .casework()
                  .overview()
                  .view(world.manager(), reference)
                  .orElseThrow()
                  .background()
                  .waiting())
          .hasSize(1);
      assertThat(paper(world)).contains("has been with the Inspectorate of Reviews for 5 weeks.");

      List<String> ids = List.of(list.page().rows().get(0).id());
      assertThat(
              world
                  .casework()
                  .waiting()
                  .execute(
                      world.manager(),
                      new ChaseCommand.RemindOfTasks(ids, true),
                      CommandOptions.now()))
          .asString()
          .contains("Candour does not email outside bodies");
      ChaseCommand call =
          new ChaseCommand.RecordCall(ids, "", Map.of(reference, Answers.TEXT), Optional.empty());
      Attempts.submit(
          options -> world.casework().waiting().execute(world.manager(), call, options));
      assertThat(waiting(world).page().rows().get(0).chase()).isPresent();

      reply(world, reference, "publish");
      assertThat(waiting(world).total()).isZero();
      assertThat(paper(world)).doesNotContain("outside body");
    }
  }

  private static ExplainedLateList late(World world) {
    return world.casework().boardOverview().late(world.manager()).orElseThrow();
  }
}
