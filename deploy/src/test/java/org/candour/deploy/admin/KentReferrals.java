package org.candour.deploy.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.publication.PublishingCase.done;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.candour.application.cases.files.FileKeys;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.cases.referral.PublicReferralService;
import org.candour.application.cases.referral.PublicReferralView;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.Referrer;

/** Test fixture: public referrals to Kent, each with a file that repeats the child's name. */
record KentReferrals(InstallationFixture installation, TenantUser unit, Instant now) {
  String send(String child) throws IOException {
    done(installation.at(now).referralInbox().turn(unit, true, CommandOptions.now()));
    var referral =
        new ReferralCommand.Refer(
            "practice-review",
            "",
            Map.of("child-name", new Value.Text(child), "panel-notified", new Value.YesNo(false)),
            Map.of(
                "why-criteria",
                new Value.Text("A near miss."),
                Referrer.NAME,
                new Value.Text("Jo Penn"),
                Referrer.ORGANISATION,
                new Value.Text("Larch House"),
                Referrer.EMAIL,
                new Value.Text("jo@example.org"),
                Referrer.TELEPHONE,
                new Value.Text("01632 960 555")));
    var file =
        new IncomingFile(
            "Björk.txt", new ByteArrayInputStream(child.getBytes(StandardCharsets.UTF_8)));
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
    return done(installation.at(now).referralInbox().execute(unit, command, CommandOptions.now()));
  }

  PublicReferralView view(String reference) {
    return installation.at(now).referralInbox().view(unit, reference).orElseThrow();
  }

  void assertWhole(String reference, String child) throws IOException {
    SentReferral sent = view(reference).sent().orElseThrow();
    assertThat(sent.referral().facts()).containsEntry("child-name", new Value.Text(child));
    assertThat(sent.files()).extracting(FileView::name).containsExactly("Björk.txt");
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    installation.files(now).openChecked(unit, sent.files().get(0)).orElseThrow().writeTo(content);
    assertThat(content.toString(StandardCharsets.UTF_8)).isEqualTo(child);
  }
}
