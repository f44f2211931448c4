package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.DemoScriptRunner.requireSuccess;
import static org.candour.deploy.demo.JointAuditFixture.ALL;
import static org.candour.deploy.demo.JointAuditFixture.IMRAN;
import static org.candour.deploy.demo.JointAuditFixture.NOW;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.candour.application.assurance.scrutiny.JointAuditChoice;
import org.candour.application.assurance.scrutiny.JointAuditView;
import org.candour.application.assurance.scrutiny.JointDraw;
import org.candour.application.assurance.scrutiny.SampleView;
import org.candour.application.assurance.scrutiny.ScrutinyService;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Audits each outcome in the demo's cases, under every bundled policy and the template. */
@Tag("database")
@DisplayName("Under every policy, a joint audit")
class JointAuditInvariantTest {

  @Test
  void samples_the_counted_decisions_keeps_its_drafts_private_and_crosses_no_tenant()
      throws Exception {
    try (DemoFixture demo = DemoFixture.copyOfAll()) {
      JointAuditFixture fixture = new JointAuditFixture(demo);
      fixture.open("aldermere", "Aldermere Safeguarding Partnership", List.of("Edie Thackeray"));
      Map<String, TenantUser> units =
          new TreeMap<>(Map.of("aldermere", JointAuditFixture.manager("aldermere")));
      for (PartnershipId id : demo.provisioner.bundled()) {
        units.put(id.value(), new TenantUser(id, demo.seeder.manager(id).person()));
      }
      units.values().forEach(unit -> appointScrutineer(demo, unit));
      Set<String> audited = new HashSet<>();
      List<Optional<String>> figures =
          Stream.concat(
                  demo
                      .casework
                      .comparisons()
                      .compare(IMRAN, ALL)
                      .orElseThrow()
                      .partnerships()
                      .stream()
                      .flatMap(each -> each.outcomes().keySet().stream())
                      .distinct()
                      .map(Optional::of),
                  Stream.of(Optional.<String>empty()))
              .toList();
      for (Optional<String> outcome : figures) {
        JointAuditChoice choice = fixture.choice(outcome);
        Map<String, String> types = new TreeMap<>();

        choice.partnerships().stream()
            .filter(JointAuditChoice.Candidate::canChoose)
            .forEach(each -> types.put(each.partnership(), each.types().get(0).id()));
        if (!audited.containsAll(types.keySet())) {
          var draw = new JointDraw(choice.id(), ALL, outcome, types, 2, false);
          audit(fixture, requireSuccess(fixture.joint().draw(IMRAN, draw, NOW)).audit(), units);
          audited.addAll(types.keySet());
        }
      }
      assertThat(audited).isEqualTo(units.keySet());
    }
  }

  private static void audit(
      JointAuditFixture fixture, JointAuditView audit, Map<String, TenantUser> units)
      throws Exception {
    for (JointAuditView.Part part : audit.parts()) {
      TenantUser unit = units.getOrDefault(part.partnership(), part.caller().user());
      fixture.demo().mail(unit.partnership()); // sends what the demo had queued
      List<String> before = seenBy(fixture.demo(), unit, part);
      fixture.complete(part, "disagree");
      assertThat(seenBy(fixture.demo(), unit, part)).as(part.partnership()).isEqualTo(before);
      ScrutinyService samples = fixture.demo().casework.scrutiny();
      long drawn = samples.samples(unit).orElseThrow().get(0).sequence();
      assertThat(
              samples.sample(unit, drawn).orElseThrow().repeated().map(SampleView.Repeated::same))
          .contains(true);
      if (audit.figure().outcome().isPresent()) {
        List<CountedRow> counted =
            fixture
                .demo()
                .casework
                .comparisons()
                .compare(unit, ALL)
                .orElseThrow()
                .partnerships()
                .get(0)
                .decidedAs(audit.figure().outcome().get());
        assertThat(counted.stream().map(row -> row.review().reference() + " " + row.day()))
            .containsAll(
                part.rows().stream()
                    .map(row -> row.reference().orElseThrow() + " " + row.decided().orElseThrow())
                    .toList());
      }
    }
    requireSuccess(fixture.conclude(audit.id(), "Few decisions were sound."));
    assertThat(requireSuccess(fixture.submit(audit.id())).failed()).isEmpty();
    fixture.assertNothingCrossed(fixture.view(audit.id()));
  }

  /** Returns what the business unit can see of the sampled cases, the audit and the figures. */
  private static List<String> seenBy(DemoFixture demo, TenantUser unit, JointAuditView.Part part) {
    List<String> seen = new ArrayList<>();
    for (String reference : JointAuditFixture.references(part)) {
      demo.casework.cases().view(unit, reference).stream()
          .flatMap(view -> view.history().stream())
          .forEach(entry -> seen.add(entry.event().toString()));
    }
    seen.add(
        demo.casework.scrutinyAudits().view(unit, part.audit().reference()).orElseThrow().status());
    seen.add(demo.casework.scrutinyAudits().report(unit, part.audit().reference()).toString());
    demo.read(unit, request -> new ReviewSummaryQuery(request).read().reviews())
        .forEach(review -> seen.add(review.exceptions().items().toString()));
    demo.mail(unit.partnership()).forEach(mail -> seen.add(mail.toString()));
    return seen;
  }

  private static void appointScrutineer(DemoFixture demo, TenantUser unit) {
    if (demo.casework
        .partnerships()
        .resolveCaller(new TenantUser(unit.partnership(), IMRAN))
        .isEmpty()) {
      demo.onPeople(unit, new PersonCommand.NamePerson(IMRAN, "Imran Qureshi"));
      demo.appoint(
          unit,
          IMRAN,
          demo.seeder.manager(unit.partnership()).agency(),
          new HoldsPost("independent-scrutineer"),
          demo.clock.today());
    }
  }
}
