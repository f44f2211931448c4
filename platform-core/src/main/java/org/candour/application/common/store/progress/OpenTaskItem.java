package org.candour.application.common.store.progress;

import org.candour.domain.criteria.CaseSubject;
import org.candour.engine.tasks.Task;

/** An open task with the case that it belongs to. */
public record OpenTaskItem(String caseId, String reference, CaseSubject about, Task task) {}
