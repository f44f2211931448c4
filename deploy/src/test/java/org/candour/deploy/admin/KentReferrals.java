package org.candour.deploy.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.NO;
import static org.candour.deploy.fixture.Values.referrerAt;
import static org.candour.deploy.fixture.Values.textFile;
import static org.candour.deploy.fixture.Values.words;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.candour.application.cases.files.FileKeys;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.cases.referral.PublicReferralService;
import org.candour.application.cases.referral.PublicReferralView;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.Referrer;

/** Test fixture: public referrals to Kent, each with a file that repeats the child's name. */
record KentReferrals(InstallationFixture installation, TenantUser unit, Instant now) {
  String send(String child) throws IOException {
    done(installation.at(now).referralInbox().turn(unit, true, NOW));
    Map<String, Value> answers = referrerAt("jo@example.org");
    answers.put(Referrer.ORGANISATION, words("Larch House"));
    answers.put("why-criteria", words("A near miss."));
    var referral =
        new ReferralCommand.Refer(
            "practice-review",
            "",
            Map.of("child-name", words(child), "panel-notified", NO),
            answers);
    var file = textFile("Björk.txt", child);
    var form =
        new PublicReferralService(
            installation.store(),
            new ReferenceDataCache(InstallationFixture.TEXTS),
            () -> now,
            FileStorageConfig.of(FileKeys.read(installation.filesKey())));
    return done(form.send("kent", referral, ReferralFileStore.Uploads.of(List.of(file))))
        .reference();
  }

  PublicReferralView execute(PublicReferralCommand.OnReferral command) {
    return done(installation.at(now).referralInbox().execute(unit, command, NOW));
  }

  PublicReferralView view(String reference) {
    return installation.at(now).referralInbox().view(unit, reference).orElseThrow();
  }

  void assertWhole(String reference, String child) throws IOException {
    SentReferral sent = view(reference).sent().orElseThrow();
    assertThat(sent.referral().facts()).containsEntry("child-name", words(child));
    assertThat(sent.files()).extracting(FileView::name).containsExactly("Björk.txt");
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    installation.files(now).openChecked(unit, sent.files().get(0)).orElseThrow().writeTo(content);
    assertThat(content.toString(StandardCharsets.UTF_8)).isEqualTo(child);
  }
}
