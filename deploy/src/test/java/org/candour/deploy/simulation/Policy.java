package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.config.calendar.BankHolidays;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.launch.TestScope;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.proof.ByteString;

/** A bundled partnership's framework, or a template. */
record Policy(String id, boolean template) {
  private static final LocalDate EARLIEST_START = LocalDate.of(2026, 6, 10);

  static List<Policy> all() {
    Stream<String> templates =
        TestScope.WHOLE
            ? Stream.of("children", "children-and-adults", "adults")
            : Stream.of("children", "children-and-adults");
    return Stream.concat(
            InstallationFixture.TEXTS.bundled().keySet().stream()
                .sorted()
                .map(id -> new Policy(id, false)),
            templates.map(id -> new Policy(id, true)))
        .toList();
  }

  PartnershipId partnership() {
    return new PartnershipId(id);
  }

  /** Opens the partnership, with nobody in it, and moves the clock to a day when it is in force. */
  Framework open(Services services) {
    if (template) {
      TemplateParameters parameters =
          new TemplateParameters(
              partnership(),
              "Simulated Partnership",
              BankHolidays.ENGLAND_AND_WALES,
              services.clock().today());
      services.provisioner().openFromTemplate(id, parameters);
      return InstallationFixture.TEXTS.framework(InstallationFixture.TEXTS.begun(id, parameters));
    }
    Framework framework = services.provisioner().framework(partnership());
    services.clock().advanceTo(LondonTime.startOf(framework.inForceFrom()));
    services.provisioner().open(partnership());
    return framework;
  }

  static Services services(InstallationFixture installation) {
    return Services.on(installation.store(), EARLIEST_START);
  }

  ByteString text() {
    return template
        ? InstallationFixture.TEXTS.begun(
            id,
            new TemplateParameters(
                partnership(),
                "Simulated Partnership",
                BankHolidays.ENGLAND_AND_WALES,
                EARLIEST_START))
        : InstallationFixture.TEXTS.bundled().get(id);
  }
}
