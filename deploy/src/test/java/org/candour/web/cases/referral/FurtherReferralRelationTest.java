package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.choice;
import static org.candour.deploy.fixture.Values.referrerAt;
import static org.candour.deploy.fixture.Values.words;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.PublicReferralCommand.AddReferral;
import org.candour.application.common.command.ReferralCommand;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.criteria.Value;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A further referral that names another case's child")
class FurtherReferralRelationTest {
  private static final Map<String, Value> MOTHER =
      Map.of("name", words("Mia Alder"), "relationship", choice("mother"));
  private static final Map<String, Value> BROTHER =
      Map.of("name", words("Oli Birch"), "relationship", choice("brother"));

  @AutoClose private static final InstallationFixture installation = InstallationFixture.create();
  private final ReferralDesk desk = new ReferralDesk(installation);

  @Test
  void brings_that_case_s_warnings_to_this_case_and_to_no_other() {
    Map<String, Value> marked = new HashMap<>(MOTHER);
    marked.put("do-not-contact", new Value.YesNo(true));
    refer("Oli Birch", marked);
    String sister = refer("Nia Alder", MOTHER);
    String namesake = refer("Tom Alder", MOTHER);
    String further =
        done(desk.form.send(
                desk.id, referral("Nia Alder", BROTHER, referrerAt(desk.address)), Optional::empty))
            .reference();
    assertThat(motherIsMarkedIn(sister)).isFalse();

    done(desk.execute("mo", new AddReferral(further, sister)));

    assertThat(motherIsMarkedIn(sister)).isTrue();
    assertThat(motherIsMarkedIn(namesake)).isFalse();
  }

  private String refer(String child, Map<String, Value> relative) {
    return desk.refer(desk.user("dee"), referral(child, relative, Map.of())).reference();
  }

  private static ReferralCommand.Refer referral(
      String child, Map<String, Value> relative, Map<String, Value> referrer) {
    Map<String, Value> answers = new HashMap<>(referrer);
    answers.put("what-happened", words("A fall."));
    return new ReferralCommand.Refer(
        "appraisal",
        "council",
        Map.of("child-name", words(child)),
        answers,
        ReferralCommand.ReferredFamily.of(Map.of(), List.of(relative)));
  }

  private boolean motherIsMarkedIn(String reference) {
    return desk.view(desk.user("mo"), reference).family().nonSubjects().get(0).doNotContact();
  }
}
