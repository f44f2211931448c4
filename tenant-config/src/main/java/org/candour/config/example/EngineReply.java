package org.candour.config.example;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Chair;
import org.candour.domain.framework.Constitution;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.quorum.vote.VoteVerdict;
import org.candour.domain.rule.Reason;
import org.candour.engine.people.AppointmentValidationResult;
import org.candour.engine.validation.Ruling;

/**
 * The engine's response to one action.
 *
 * @param constitution the constitution under which a body met, if one did
 */
record EngineReply(
    List<Reason> refused,
    List<EntryFlag> marks,
    Optional<QuorumVerdict> quorum,
    Optional<VoteVerdict> vote,
    Optional<Chair> chair,
    Optional<Constitution> constitution) {

  private EngineReply(List<Reason> refused, List<EntryFlag> marks) {
    this(refused, marks, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  static EngineReply empty() {
    return new EngineReply(List.of(), List.of());
  }

  /**
   * Creates a reply with these refusal reasons. An empty list means that the action was accepted.
   */
  static EngineReply refusing(List<Reason> reasons) {
    return new EngineReply(reasons, List.of());
  }

  static EngineReply of(Ruling ruling) {
    if (ruling instanceof Ruling.Refused refused) {
      return refusing(refused.reasons());
    }
    List<EntryFlag> marks = new ArrayList<>();
    ((Ruling.Admitted) ruling).entries().forEach(entry -> marks.addAll(entry.verdict().marks()));
    return new EngineReply(List.of(), marks);
  }

  static EngineReply of(AppointmentValidationResult result) {
    return new EngineReply(result.refused(), result.marks());
  }

  /** Returns this reply with the results of a meeting held under the given constitution. */
  EngineReply withMeeting(
      Constitution rules,
      Optional<QuorumVerdict> quorate,
      Optional<VoteVerdict> voted,
      Optional<Chair> chaired) {
    return new EngineReply(refused, marks, quorate, voted, chaired, Optional.of(rules));
  }
}
