package org.candour.deploy.simulation;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.Store;
import org.candour.application.people.admin.TenantProvisioner;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.proof.ByteString;

/** One simulated partnership. */
record World(Services services, Framework framework, Cast cast, Dice dice, Tally tally) {

  static World open(InstallationFixture installation, Policy policy, long seed) {
    Services services = Policy.services(installation);
    return of(services, policy.open(services), seed);
  }

  /** Opens a partnership that wrote its own policy. */
  static World open(InstallationFixture installation, ByteString policy, long seed) {
    Services services = Policy.services(installation);
    return of(services, provision(installation.store(), services, policy), seed);
  }

  static Framework provision(Store store, Services services, ByteString policy) {
    Framework framework = InstallationFixture.TEXTS.framework(policy);
    services.clock().advanceTo(LondonTime.startOf(framework.inForceFrom()));
    store.inTransactionWithRetry(
        tx -> {
          TenantProvisioner.open(
              tx, framework.partnership(), framework, policy, services.clock().instant());
          return framework;
        });
    return framework;
  }

  /** Fills a partnership that has just been opened. */
  static World of(Services services, Framework framework, long seed) {
    return of(services, framework, seed, "");
  }

  static World of(Services services, Framework framework, long seed, String idPrefix) {
    return new World(
        services,
        framework,
        new Cast(services, framework, idPrefix),
        new Dice(new Random(seed * 1_000_003 + framework.partnership().value().hashCode())),
        new Tally(services.clock()));
  }

  World thorough() {
    return new World(
        services, framework, cast, new Dice(dice.random(), Optional.of(new UniqueWords())), tally);
  }

  Casework casework() {
    return services.casework();
  }

  SimulatedClock clock() {
    return services.clock();
  }

  Answers answers() {
    return new Answers(dice, clock().today());
  }

  /** Returns the types of case review that take referrals today. */
  List<ReviewType> reviewTypes() {
    return framework.reviews().values().stream()
        .filter(type -> !type.isMatter() && type.until().filter(clock().today()::isAfter).isEmpty())
        .sorted(Comparator.comparing(ReviewType::id))
        .toList();
  }

  /** Opens a case as a person, who first makes any declarations that its page asks for. */
  CaseView openCase(TenantUser user, String reference) {
    CaseView view =
        casework()
            .cases()
            .view(user, reference)
            .orElseThrow(() -> new Attempts.Refusal(user.person() + " cannot open the case."));
    if (view.toDeclare().isEmpty()) {
      return view;
    }
    Set<String> declarations =
        view.toDeclare().stream().map(CaseAccessRules.Declaration::id).collect(Collectors.toSet());
    Attempts.submit(
        options ->
            casework()
                .access()
                .execute(
                    user,
                    reference,
                    new AccessCommand.Declare(user.person(), declarations),
                    options));
    return casework().cases().view(user, reference).orElseThrow();
  }
}
