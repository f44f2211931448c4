package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.time.OnDate;
import org.candour.engine.progress.NationalDeadline;
import org.candour.web.CasePageFixture;
import org.candour.web.common.FlashMessage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A referral that is received on 2 March")
class LateReferralTest {

  private static Value day(int month, int day) {
    return new Value.Moment(new OnDate(LocalDate.of(2026, month, day)));
  }

  private static CaseView referred(String partnership, Map<String, Value> facts) {
    return CasePageFixture.all()
        .filter(
            fixture ->
                fixture.framework.partnership().value().equals(partnership)
                    && fixture.type.report().isPresent())
        .findFirst()
        .orElseThrow()
        .referredWith(facts)
        .view();
  }

  private static CaseView inKent(Value aware, Value notified) {
    return referred(
        "kent",
        Map.of("incident-on", day(2, 1), "council-aware", aware, "panel-notified-on", notified));
  }

  private static Optional<NationalDeadline> national(CaseView view) {
    return view.nationalDeadline(view.assessment().reviews().get(0));
  }

  @Test
  void has_a_national_date_counted_from_an_earlier_notification() {
    CaseView view = inKent(day(2, 12), day(2, 16));

    assertThat(national(view))
        .contains(
            new NationalDeadline(
                LocalDate.of(2026, 3, 9),
                LocalDate.of(2026, 3, 20),
                15,
                LocalDate.of(2026, 2, 16),
                NationalDeadline.Start.NOTIFICATION));
    String query = ReferralForm.confirmation(view, FlashMessage.REFERRED).getLocation().getQuery();
    assertThat(FlashMessage.textFor(query.replace("done=", "")))
        .containsSubsequence("Referral received", "9 March 2026", "20 March 2026");
  }

  @Test
  void counts_from_becoming_aware_if_the_panel_was_not_notified_in_time() {
    assertThat(national(inKent(day(2, 12), day(2, 27))).map(NationalDeadline::due))
        .contains(LocalDate.of(2026, 3, 5));
    assertThat(
            national(
                    referred(
                        "mk-together",
                        Map.of("incident-on", day(2, 1), "council-aware", day(2, 12))))
                .map(NationalDeadline::due))
        .contains(LocalDate.of(2026, 3, 5));
  }

  @Test
  void has_none_unless_it_would_be_the_earlier() {
    assertThat(national(inKent(day(2, 27), day(2, 27)))).as("both give 20 March").isEmpty();
    assertThat(
            national(
                referred("dudley", Map.of("incident-on", day(2, 1), "council-aware", day(2, 12)))))
        .as("the policy already counts from becoming aware")
        .isEmpty();
  }
}
