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

  private static final String NAMED = System.getProperty("candour.simulation.policy", "");

  /** Templates that are cut from the full one, whose review types they repeat. */
  private static final List<Policy> PARTIAL =
      List.of(new Policy("children", true), new Policy("adults", true));

  /** Returns the bundled frameworks and the full template. */
  static List<Policy> distinct() {
    return Stream.concat(
            InstallationFixture.TEXTS.bundled().keySet().stream()
                .sorted()
                .map(id -> new Policy(id, false)),
            Stream.of(new Policy("children-and-adults", true)))
        .toList();
  }

  /** In the whole suite, adds the partial templates to the distinct policies. */
  static List<Policy> all() {
    return TestScope.WHOLE ? withPartial() : distinct();
  }

  private static List<Policy> withPartial() {
    return Stream.concat(distinct().stream(), PARTIAL.stream()).toList();
  }

  /** Returns the policies that {@code candour.simulation.policy} names, or else the usual ones. */
  static List<Policy> namedOr(List<Policy> usual) {
    return NAMED.isEmpty()
        ? usual
        : withPartial().stream()
            .filter(policy -> List.of(NAMED.split(",")).contains(policy.id()))
            .toList();
  }

  PartnershipId partnership() {
    return new PartnershipId(id);
  }

  /** Opens the partnership, with nobody in it, and moves the clock to a day when it is in force. */
  Framework open(Services services) {
    if (template) {
      TemplateParameters parameters = parameters(services.clock().today());
      services.provisioner().openFromTemplate(id, parameters);
      return InstallationFixture.TEXTS.framework(InstallationFixture.TEXTS.begun(id, parameters));
    }
    Framework framework = services.provisioner().framework(partnership());
    services.clock().advanceTo(LondonTime.startOf(framework.inForceFrom()));
    services.provisioner().open(partnership());
    return framework;
  }

  TemplateParameters parameters(LocalDate start) {
    return new TemplateParameters(
        partnership(), "Simulated Partnership", BankHolidays.ENGLAND_AND_WALES, start);
  }

  static Services services(InstallationFixture installation) {
    return Services.on(installation.store(), EARLIEST_START);
  }

  ByteString text() {
    return template
        ? InstallationFixture.TEXTS.begun(id, parameters(EARLIEST_START))
        : InstallationFixture.TEXTS.bundled().get(id);
  }
}
