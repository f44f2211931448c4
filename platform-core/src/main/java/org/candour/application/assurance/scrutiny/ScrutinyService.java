package org.candour.application.assurance.scrutiny;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.SamplingCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.store.ReadKind;
import org.candour.application.people.PartnershipJournal;

/**
 * Provides audit samples to a partnership's scrutineer and business unit. Other callers get empty
 * results. Every read is recorded in the access log.
 */
public record ScrutinyService(CommandRunner runner, QueryRunner queries) {

  /** Lists the samples drawn, newest first. */
  public Optional<List<SampleView.Row>> samples(TenantUser user) {
    return queries.find(user, request -> new AuditSampler(request).all());
  }

  /**
   * Returns the sample at a sequence number of the partnership's journal, with the result of
   * repeating the draw. The read is recorded in the access log of each of its cases.
   */
  public Optional<SampleView> sample(TenantUser user, long sequence) {
    return queries.find(user, ReadKind.SAMPLE, request -> new AuditSampler(request).at(sequence));
  }

  /** Draws a sample of cases for an audit and records it in the partnership's journal. */
  public Outcome<SampleView> draw(
      TenantUser user, SamplingCommand.DrawSample command, CommandOptions options) {
    return runner.write(
        user,
        command,
        options,
        Optional.empty(),
        context -> appendSample(context, command),
        sequence -> sample(user, Long.parseLong(sequence)));
  }

  private static CommandRunner.Written<SampleView> appendSample(
      CommandContext context, SamplingCommand.DrawSample command) {
    AuditSampler samples = new AuditSampler(context.request());
    if (!samples.isVisibleToCaller()) {
      throw RollbackException.notFound("sample");
    }
    PartnershipData.StoredJournal after =
        PartnershipJournal.append(context, List.of(samples.draw(command)));
    return new CommandRunner.Written<>(
        samples.view(after.entries().get(after.entries().size() - 1)),
        Integer.toString(after.entries().size()));
  }
}
