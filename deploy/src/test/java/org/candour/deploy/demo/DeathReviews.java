package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import org.candour.api.common.json.JsonSerialisation;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.TenantUser;
import org.candour.application.work.overview.CaseOverviewService;
import org.candour.config.calendar.BankHolidays;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.fixture.TestNode;
import org.candour.deploy.fixture.Values;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.overview.CaseOverviewBuilder;
import org.candour.web.cases.overview.CasePage;
import org.candour.web.cases.overview.ReviewerPageBuilder;
import org.candour.web.cases.returns.ReturnsPageBuilder;
import org.candour.web.common.Page;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jspecify.annotations.Nullable;

/** Test fixture: the demo's domestic abuse related death reviews, which a test can take further. */
public final class DeathReviews {
  public static final TenantUser MANAGER = Values.user("wrenfield", "carys-holloway");
  public static final TenantUser REVIEWER = Values.user("wrenfield", "alison-verity");
  public static final TenantUser SPECIALIST = Values.user("wrenfield", "bronwen-tate");

  private static @Nullable DemoFixture original;

  private DeathReviews() {}

  /** Copies their partnership, which is written once for each process. */
  public static synchronized DemoFixture copy() {
    PartnershipId partnership = MANAGER.partnership();
    if (original == null) {
      // never closed, so that no test reuses it
      DemoFixture demo = new DemoFixture(InstallationFixture.create(), DemoFixture.SEEDED);
      var writer =
          new DemoPartnershipWriter(
              null, demo.store, InstallationFixture.TEXTS, demo.clock, TestNode.STORAGE);
      assertThat(writer.writeWithout(partnership, DemoPast.backgroundOf(partnership).toList()))
          .isEmpty();
      original = demo;
    }
    return original.copy(partnership.value());
  }

  /** Runs lines of a script in the review whose report is with the Home Office. */
  public static String sent(DemoFixture demo, String lines) {
    return run(demo, "Marian Ostler", lines);
  }

  /** The same for the review that has a specialist on its panel, and a pause in contact. */
  public static String meeting(DemoFixture demo, String lines) {
    return run(demo, "Leanne Corrigan", lines);
  }

  private static String run(DemoFixture demo, String subject, String more) {
    ArrayNode lines = JsonSerialisation.MAPPER.createArrayNode();
    lines.addObject().put("by", MANAGER.person().value()).put("case of", subject);
    try {
      JsonSerialisation.MAPPER.readTree("[" + more.replace('\'', '"') + "]").forEach(lines::add);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Framework framework = demo.caller(MANAGER).framework();
    var dates = new DemoScriptDates(demo.clock.today(), BankHolidays.of(framework.bankHolidays()));
    var runner =
        new DemoScriptRunner(
            demo.casework,
            demo.documents,
            MANAGER.partnership(),
            framework,
            dates,
            new DemoMeetingBook());
    runner.run(lines);
    return runner.reference();
  }

  /** Renders a case's Summary, or the reviewer's own page, as the reader gets it. */
  public static Document summary(DemoFixture demo, TenantUser reader, String reference) {
    CaseOverviewService.CaseOverview overview =
        demo.casework.overview().view(reader, reference).orElseThrow();
    CaseView view = overview.view();
    CasePage common =
        new CaseOverviewBuilder(overview.tasks(), CaseHeader.of(view, ""), overview.background())
            .page(
                true,
                null,
                new ReturnsPageBuilder(view, Map.of(), Map.of(), true),
                overview.contacts());
    Page frame = CaseHeader.page(view.caller(), "Case");
    return Jsoup.parse(
        ReviewerPageBuilder.of(overview, common)
            .map(own -> RenderedPages.render("cases/reviewer.vm", frame, own))
            .orElseGet(() -> RenderedPages.render("cases/case.vm", frame, common)));
  }
}
