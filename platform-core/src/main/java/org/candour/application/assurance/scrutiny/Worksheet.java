package org.candour.application.assurance.scrutiny;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.files.FileView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;

/**
 * The worksheet for one sampled case.
 *
 * @param decision the name of the decision under audit
 * @param options what the decision makers could choose between
 * @param tookPart whether the auditor recorded entries in the review or attended its decision
 * @param findings the decision with its reasons, quorum and any outside feedback; empty while blind
 * @param conduct the time limits and exceptions of its review; empty while blind
 * @param papers what the decision makers saw
 */
public record Worksheet(
    ScrutinyAuditView audit,
    int position,
    String reference,
    boolean blind,
    String decision,
    List<Option> options,
    boolean tookPart,
    List<Section> findings,
    Optional<ReviewConduct> conduct,
    List<Section> papers,
    List<FileView> files,
    List<PathwayQuestion> questions,
    Map<String, Value> answers) {}
