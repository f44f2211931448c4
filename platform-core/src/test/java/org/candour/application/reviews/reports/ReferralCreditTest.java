package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.util.List;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.OrganisationCommand;
import org.candour.application.common.command.OrganisationDetails;
import org.candour.application.reviews.letters.Addressee;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Northshire;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The credit for a referral in a report")
class ReferralCreditTest {
  private static List<Passage.Labelled.Row> agencies(ReportFixture at) {
    return at.view("manager").section("agencies").orElseThrow().passages().stream()
        .filter(Passage.Labelled.class::isInstance)
        .flatMap(passage -> ((Passage.Labelled) passage).rows().stream())
        .toList();
  }

  private static List<String> credited(ReportFixture at) {
    return agencies(at).stream()
        .filter(row -> row.toString().contains("Made a referral"))
        .map(Passage.Labelled.Row::label)
        .toList();
  }

  private static String listSchool(TestStore db) {
    db.appointFirst(
        db.cache(Northshire.FIRST),
        () -> TestStore.NOW,
        "Ann Carter",
        Commands.appoint(
            new PersonId("ann"),
            "council",
            new HoldsPost("manager"),
            LondonTime.dayOf(TestStore.NOW)));
    var school =
        new OrganisationDetails("schools", "Mill School", "", Optional.empty(), Optional.empty());
    return done(db.casework(() -> TestStore.NOW)
            .organisations()
            .execute(
                db.user("ann"),
                new OrganisationCommand.AddOrganisation(school, Optional.empty(), false),
                CommandOptions.now()))
        .organisation();
  }

  @Test
  void goes_to_the_listed_organisation_unless_an_earlier_layout_was_submitted(TestStore db) {
    String id = listSchool(db);
    ReportFixture at = ReportFixture.on(db);
    at.decided().at().addReferral(at.decided().reference(), "schools", "Mill School", "A bruise.");
    at.onCase("manager", Commands.nameAgencies(id));
    String category = at.framework().register().agencyName("schools");

    assertThat(credited(at)).containsExactlyInAnyOrder("Mill School", "Northshire Police");
    assertThat(agencies(at))
        .extracting(Passage.Labelled.Row::label)
        .containsOnlyOnce("Mill School")
        .doesNotContain(category);

    CaseView view = at.caseView();
    assertThat(
            Contributions.of(ReviewRecord.current(view, at.view("manager").review()), step -> true)
                .contributed())
        .containsKey("Mill School")
        .doesNotContainKey(category);
    assertThat(Addressee.all(view))
        .extracting(Addressee::title)
        .contains("Reply to the referral from Mill School")
        .noneMatch(title -> title.contains(category));

    done(at.save("manager", "analysis", "Nothing was shared.", 0));
    at.check("manager");
    at.submitInLayout(5);

    assertThat(credited(at)).containsExactlyInAnyOrder(category, "Northshire Police");
  }
}
