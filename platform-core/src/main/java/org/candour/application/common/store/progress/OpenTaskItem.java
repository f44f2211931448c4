package org.candour.application.common.store.progress;

import org.candour.domain.criteria.CaseSubject;
import org.candour.engine.tasks.Task;

/**
 * An open task with the case that it belongs to.
 *
 * @param kind the id of the type of review or matter
 */
public record OpenTaskItem(
    String caseId, String reference, String kind, CaseSubject about, Task task) {}
