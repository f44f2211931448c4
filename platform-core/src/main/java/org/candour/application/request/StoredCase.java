package org.candour.application.request;

import org.candour.engine.assessment.CaseFile;

/** A case's reference with its engine input, for queries that span several cases. */
public record StoredCase(String reference, CaseFile caseFile) {}
