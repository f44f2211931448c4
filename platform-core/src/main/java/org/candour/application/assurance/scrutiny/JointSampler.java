package org.candour.application.assurance.scrutiny;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.ScrutinyAuditCommand;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.domain.journal.AuditFigure;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;

/** Offers and draws one partnership's sample of a figure, within that tenant's transaction. */
record JointSampler(RequestContext request, AuditFigure figure) {

  JointAuditChoice.Candidate candidate() {
    List<ReviewType> own =
        request.framework().matterTypes().stream()
            .filter(type -> request.authority().audits(request.person(), type))
            .toList();
    List<ScrutinyAudit> unfinished =
        ScrutinyAudit.all(request).stream()
            .filter(audit -> audit.submission().isEmpty() && !audit.canSample())
            .filter(audit -> own.stream().anyMatch(type -> isOfType(audit, type)))
            .toList();
    List<ReviewType> free =
        own.stream()
            .filter(type -> unfinished.stream().noneMatch(audit -> isOfType(audit, type)))
            .toList();
    List<String> unavailable =
        own.stream()
            .flatMap(
                type ->
                    unfinished.stream()
                        .filter(audit -> isOfType(audit, type))
                        .limit(1)
                        .map(
                            audit ->
                                "“"
                                    + type.name()
                                    + "” is not available. "
                                    + submitFirst(audit)
                                    + "."))
            .toList();
    List<String> toSubmit = unfinished.stream().map(ScrutinyAudit::reference).toList();
    if (FigurePopulation.revealsOutcome(figure)
        && new ReviewSummaryQuery(request).isAuditingBlind()) {
      return new JointAuditChoice.Candidate(
          request.caller(),
          true,
          0,
          0,
          0,
          Map.of(),
          free,
          unavailable,
          Optional.of("Outcomes are hidden until you finish your blind audit"),
          toSubmit);
    }
    Optional<String> obstacle = Optional.empty();
    if (request.caller().closed()) {
      obstacle = Optional.of("The partnership has closed");
    } else if (own.isEmpty()) {
      obstacle = Optional.of("Its policy gives your role no audit");
    } else if (free.isEmpty()) {
      obstacle = Optional.of(submitFirst(unfinished.get(0)));
    }
    FigurePopulation population = population();
    return new JointAuditChoice.Candidate(
        request.caller(),
        false,
        population.count(),
        population.outOf(),
        population.reviews().size(),
        population.others(),
        free,
        unavailable,
        obstacle,
        toSubmit);
  }

  private static boolean isOfType(ScrutinyAudit audit, ReviewType type) {
    return audit.review().type().id().equals(type.id());
  }

  private static String submitFirst(ScrutinyAudit audit) {
    return "Audit " + audit.reference() + " must be submitted first";
  }

  private FigurePopulation population() {
    return FigurePopulation.of(request, figure, request.person(), request.now());
  }

  /** Opens the partnership's part and draws its sample, unless that was done before. */
  String draw(
      CommandContext context,
      ScrutinyAuditEvent.JointAuditJoined joint,
      String chosenType,
      ScrutinyAuditCommand.TakeScrutinySample command) {
    Optional<ScrutinyAudit> existing = JointParts.in(request, joint.joint());
    if (existing.isPresent()) {
      return existing.get().reference();
    }
    JointAuditChoice.Candidate candidate = candidate();
    if (!candidate.canChoose()) {
      throw refused(
          candidate.obstacle().orElse("Cases that you can audit: " + candidate.eligibility()));
    }
    if (chosenType.isEmpty() && candidate.needsType()) {
      throw RollbackException.refused(
          Reason.input(
              "type",
              ("Select the type of audit. " + String.join(" ", candidate.unavailable())).strip()));
    }
    Map<String, String> reviews = population().reviews();
    String reference =
        ScrutinyAuditService.findOrOpen(
            context, chosenType.isEmpty() ? candidate.types().get(0).id() : chosenType);
    ScrutinyAudit audit = ScrutinyAuditService.require(context, context.openCase(reference));
    if (!audit.canSample()) {
      throw refused(submitFirst(audit));
    }
    new ScrutinyAuditCommandHandler(context, audit, Optional.empty())
        .draw(command, reviews, Optional.of(joint));
    return reference;
  }

  private static RollbackException refused(String why) {
    return RollbackException.refused(Reason.integrity("partnership", why + "."));
  }
}
