package org.candour.application.cases.referral;

import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.Command;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.referral.ReferralFile;
import org.candour.domain.rule.Reason;

/** Lets the business unit add a typed referral, or a duplicate case's, to a case. */
@SingletonBean
public class ReferralJoinService {
  private final CaseService cases;
  private final FileStorageConfig storage;

  @Inject
  public ReferralJoinService(CaseService cases, FileStorageConfig storage) {
    this.cases = cases;
    this.storage = storage;
  }

  /** Returns a case's referral, and logs the access. Empty unless the user can join it. */
  public Optional<DuplicateReferral> duplicate(TenantUser user, String reference) {
    return cases
        .queries()
        .ofCase(
            user,
            reference,
            (request, opened) -> Optional.of(DuplicateReferral.of(request, opened)))
        .filter(found -> DuplicateReferral.canJoin(found.view()));
  }

  /** Adds a referral that has no files, and returns the case. The options give its date. */
  public Outcome<CaseView> add(
      TenantUser user, ReferralCommand.ReferIntoCase command, CommandOptions options) {
    return write(
        user,
        command,
        command.caseReference(),
        options,
        context -> new TypedReferral(context, command).add(List.of()));
  }

  /**
   * Joins a duplicate, and returns the case that is kept. That case gets its own copies of the
   * files, because each case is erased by itself.
   */
  public Outcome<CaseView> join(
      TenantUser user, ReferralCommand.JoinDuplicate command, CommandOptions options) {
    var store = new ReferralFileStore(user.partnership(), cases.queries().store(), storage);
    Map<String, ReferralFile> copies = new HashMap<>();
    boolean attached = false;
    try {
      for (FileView file :
          duplicate(user, command.reference())
              .map(DuplicateReferral::filesToCopy)
              .orElse(List.of())) {
        copies.put(file.id(), store.copy(file, cases.queries().now()));
      }
      Outcome<CaseView> outcome =
          write(
              user,
              command,
              command.caseReference(),
              options,
              context -> new DuplicateJoin(context, command).apply(copies));
      attached = outcome instanceof Outcome.Done;
      return outcome;
    } catch (RollbackException uncopied) {
      return uncopied.outcome();
    } finally {
      if (!attached) {
        store.removeUnlessAttached(copies.values());
      }
    }
  }

  private Outcome<CaseView> write(
      TenantUser user,
      Command command,
      String target,
      CommandOptions options,
      Function<CommandContext, String> work) {
    return cases
        .runner()
        .write(
            user,
            command,
            options,
            Optional.of(target),
            context -> {
              String reference = work.apply(context);
              return new CommandRunner.Written<>(viewOf(context.request(), reference), reference);
            },
            reference -> cases.view(user, reference));
  }

  /** A referral can name someone through whom the user has a conflict of interest. */
  private static CaseView viewOf(RequestContext request, String reference) {
    return request
        .open(reference)
        .map(opened -> CaseService.currentView(request, opened))
        .orElseThrow(
            RollbackException.refusal(
                Reason.authority(
                        "Adding this referral would close the case to you, because of a conflict of interest.")
                    .withRemedy("Ask a colleague to add it.")));
  }
}
