paths:
  /scrutiny/workspaces:
    get:
      operationId: listScrutinyWorkspaces
      tags: [scrutiny]
      summary: List the caller’s scrutiny work in every partnership
      description: "404 unless the caller scrutinises a partnership."
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ScrutinyWorkspaces" }
  /scrutiny/joint-audits:
    get:
      operationId: getJointAuditChoice
      tags: [scrutiny]
      summary: Find where the cases of a figure can be audited
      description: "The figure is one of `/scrutiny/measures`. 404 unless the caller scrutinises a partnership. Recorded in each access log."
      parameters:
        - { name: figure, in: query, required: true, description: "`late`, or `outcome-` and what the decisions count as, such as `outcome-no-further-action`.", schema: { type: string } }
        - { name: year, in: query, description: "As in `/scrutiny/measures`.", schema: { type: string } }
        - { name: years, in: query, description: "As in `/scrutiny/measures`.", schema: { type: string } }
        - { name: type, in: query, description: "As in `/scrutiny/measures`.", schema: { type: string } }
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/JointAuditChoice" }
    post:
      operationId: drawJointAudit
      tags: [scrutiny]
      summary: Begin a joint audit, with a random sample in each partnership
      description: "Each partnership gets an ordinary audit, which holds its worksheets, findings and recommendations. None is opened where no case is eligible."
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/JointAuditToDraw" }
            examples:
              example:
                value: { joint: 5f0c2a9be1d44c7a90b3e6d1, figure: outcome-no-further-action, parts: [{ partnership: kent }], size: 5 }
      responses:
        "200":
          description: It succeeded in at least one partnership. Send it again to retry only those in `failed`.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/JointAuditResult" }
        "422": { $ref: "#/components/responses/Refused" }
  /scrutiny/joint-audits/{joint}:
    parameters:
      - { name: joint, in: path, required: true, description: "The joint audit’s id.", schema: { type: string } }
    get:
      operationId: getJointAudit
      tags: [scrutiny]
      summary: Get a joint audit
      description: "Only for its author. A part is left out once their appointment there ends, or the partnership closes."
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/JointAudit" }
  /scrutiny/joint-audits/{joint}/entries:
    parameters:
      - { name: joint, in: path, required: true, description: "The joint audit’s id.", schema: { type: string } }
    post:
      operationId: recordOnJointAudit
      tags: [scrutiny]
      summary: Save the conclusions in every part, or submit every part
      description: "Text that names a partnership in the audit, or has details of a case that the caller can read in any partnership, is refused."
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/JointAuditEntry" }
            examples:
              example:
                value: { do: submit-report, revision: 21 }
      responses:
        "200":
          description: It succeeded in at least one partnership. Send it again to retry only those in `failed`.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/JointAuditResult" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/scrutiny/audits:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getScrutinyWorkspace
      tags: [scrutiny]
      summary: List audits, with the caller’s tasks and diary
      description: "For those who scrutinise the partnership, and its business unit."
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ScrutinyWorkspace" }
    post:
      operationId: createScrutinyAudit
      tags: [scrutiny]
      summary: Begin an audit
      description: "If one of that type is under way, it is returned instead."
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ScrutinyAuditToBegin" }
            examples:
              example:
                value: { type: decision-audit }
      responses:
        "201":
          description: The current state.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ScrutinyAudit" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/scrutiny/audits/{reference}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getScrutinyAudit
      tags: [scrutiny]
      summary: Get an audit
      description: "For anyone who can open its matter."
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ScrutinyAudit" }
  /partnerships/{partnership}/scrutiny/audits/{reference}/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    post:
      operationId: recordOnScrutinyAudit
      tags: [scrutiny]
      summary: Take the sample, save a worksheet, or save or submit the report
      description: "Only for the person who carries out the audit. Submitting meets the recurring duty and opens the board’s response."
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ScrutinyAuditEntry" }
            examples:
              example:
                value: { do: save-worksheet, position: 1, answers: { scrutiny-verdict: agree } }
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ScrutinyAudit" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/scrutiny/audits/{reference}/worksheets/{place}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: place, in: path, required: true, description: "The position in the sample, from 1.", schema: { type: integer } }
    get:
      operationId: getScrutinyWorksheet
      tags: [scrutiny]
      summary: Get a worksheet
      description: "Only for the audit’s author. Recorded in the case’s access log."
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ScrutinyWorksheet" }
  /partnerships/{partnership}/scrutiny/audits/{reference}/worksheets/{place}/files/{file}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: place, in: path, required: true, description: "The position in the sample, from 1.", schema: { type: integer } }
      - { name: file, in: path, required: true, description: "The id of a file on the worksheet.", schema: { type: string } }
    get:
      operationId: getScrutinyWorksheetFile
      tags: [scrutiny]
      summary: Download a file on a worksheet
      description: "This works while the case is blind."
      responses:
        "200":
          description: The file, as a download.
          content:
            application/octet-stream:
              schema: { type: string, format: binary }
  /partnerships/{partnership}/scrutiny/audits/{reference}/report:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getScrutinyReport
      tags: [scrutiny]
      summary: Get an audit’s report
      description: "The author’s draft or, once submitted, the report. 404 for anyone else’s draft."
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ScrutinyReport" }
  /partnerships/{partnership}/scrutiny/audits/{reference}/report/word:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getScrutinyReportWord
      tags: [scrutiny]
      summary: Download an audit’s report for Word
      description: "The author’s draft or, once submitted, the report. 404 for anyone else’s draft."
      responses:
        "200":
          description: The file, as a download.
          content:
            application/vnd.openxmlformats-officedocument.wordprocessingml.document:
              schema: { type: string, format: binary }
  /partnerships/{partnership}/scrutiny/audits/{reference}/report/pdf:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getScrutinyReportPdf
      tags: [scrutiny]
      summary: Download an audit’s report as a PDF
      description: "The author’s draft or, once submitted, the report. 404 for anyone else’s draft."
      responses:
        "200":
          description: The file, as a download.
          content:
            application/pdf:
              schema: { type: string, format: binary }
  /partnerships/{partnership}/scrutiny/diary:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: recordInScrutinyDiary
      tags: [scrutiny]
      summary: Add, replace or remove a diary entry
      description: "A one-to-one that has happened meets the recurring duty that opens the diary."
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ScrutinyDiaryChange" }
            examples:
              example:
                value: { do: save-diary-entry, activity: one-to-one, "on": "2026-01-14", subject: Director of Children’s Services }
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ScrutinyWorkspace" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/scrutiny/samples:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listSamples
      tags: [scrutiny]
      summary: List audit samples, newest first
      description: Scrutineers and the business unit only; 404 for others. Recorded in the access log.
      responses:
        "200":
          description: The samples, without their cases. Each has the parameters needed to reproduce it, as far as the caller may see them.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Samples" }
    post:
      operationId: drawSample
      tags: [scrutiny]
      summary: Draw a sample of cases for an audit
      description: |
        Scrutineers only. Each eligible case is ranked by the SHA-256 of the seed, a space and its reference, and the
        lowest are selected. The sample is recorded in the partnership journal and cannot be withdrawn. Refused if
        there are no eligible cases.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SampleToDraw" }
            examples:
              rapid-reviews:
                summary: Seven of one year's cases with a rapid review
                value: { from: "2025-04-01", to: "2026-03-31", concept: rapid review, size: 7, seed: "48213377" }
      responses:
        "201":
          description: The sample. `Location` is its URL.
          headers:
            Location: { schema: { type: string, format: uri-reference }, description: "The path of the sample." }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Sample" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/scrutiny/samples/{place}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: place
        in: path
        required: true
        description: The sequence number of the sample's entry in the partnership journal.
        schema: { type: integer, format: int64, minimum: 1 }
    get:
      operationId: getSample
      tags: [scrutiny]
      summary: Get a sample with its cases and the result of repeating the draw
      description: |
        Scrutineers and the business unit only; 404 for others. Recorded in the access log of each sampled case. If
        the set of eligible cases has changed, the draw is not repeated, because it would produce a different sample.
      responses:
        "200":
          description: The sampled cases that the caller can access, in draw order.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Sample" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases/{reference}/audit:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getAudit
      tags: [matters]
      summary: Get an audit's questions, subjects, progress and urgent concerns
      description: An agency sees only its own part. Returns 404 for a case, or a matter that is not an audit.
      responses:
        "200":
          description: The audit.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Audit" }
  /partnerships/{partnership}/cases/{reference}/audit/forms/{agency}/{subject}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: agency, in: path, required: true, description: An agency that is asked., schema: { type: string, maxLength: 80 } }
      - { name: subject, in: path, required: true, description: "A subject's id, or `self` in a self-assessment.", schema: { type: string, maxLength: 80 } }
    get:
      operationId: getAuditForm
      tags: [matters]
      summary: Get one agency's answers about one subject
      description: The agency's own people also get its draft, which in a self-assessment starts from last time's answers.
      responses:
        "200":
          description: The form.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AuditForm" }
  /partnerships/{partnership}/cases/{reference}/audit/spreadsheet:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getAuditSheet
      tags: [matters]
      summary: Export an audit's grid, answers and grades as a spreadsheet
      responses:
        "200":
          description: An Excel workbook, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases/{reference}/audit/report:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getAuditReport
      tags: [matters]
      summary: Get the report that is drafted from an audit
      description: >
        Not found if the caller cannot read every agency's answers, or a report written elsewhere was sent instead.
      responses:
        "200":
          description: The report.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DraftedAuditReport" }
  /partnerships/{partnership}/cases/{reference}/audit/report/sections/{section}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: section, in: path, required: true, description: "The section's id, from the report.", schema: { type: string, maxLength: 100 } }
    post:
      operationId: saveAuditReportSection
      tags: [matters]
      summary: Save a section of an audit's report
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/AuditReportText" }
            example: { text: Neglect was recognised late. }
      responses:
        "200":
          description: The report.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DraftedAuditReport" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/DraftChanged" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/audit/report/submission:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    post:
      operationId: sendAuditReport
      tags: [matters]
      summary: Send an audit's report for approval
      description: >
        Attaches the PDF as the next version of `document`, and completes `step`.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/AuditReportSubmission" }
            example: {}
      responses:
        "200":
          description: The report.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DraftedAuditReport" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases/{reference}/audit/report/word:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getAuditReportWord
      tags: [matters]
      summary: Download an audit's report as a Word document
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases/{reference}/audit/report/pdf:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getAuditReportPdf
      tags: [matters]
      summary: Download an audit's report as a tagged PDF
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases/{reference}/audit/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    post:
      operationId: recordOnAudit
      tags: [matters]
      summary: Set up, answer or moderate an audit, or raise an urgent concern
      description: >
        `do` selects the operation. Send the audit by requesting the returns of its `step`, which freezes the questions.
        An agency's last form completes its return. Maximum body size: 256 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/AuditEntry" }
            example: { do: record-audit-subject, name: Sam Example, born: "2015-03-02" }
      responses:
        "200":
          description: The audit.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Audit" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/learning:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listLearning
      tags: [learning]
      summary: List themes, findings and recommendations
      description: >
        Covers the reviews that the caller can read, imported history for the business unit and the scrutineer, and
        findings that are shared with the partnership. Each case shown is recorded in its access log.
      parameters:
        - { name: theme, in: query, description: "Only this theme, and those that count as it.", schema: { type: string } }
        - { name: kind, in: query, description: "Only this kind of item.", schema: { type: string, enum: [findings, good-practice, repeated, recommendations] } }
        - { name: text, in: query, description: "Only items with similar wording.", schema: { type: string } }
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of 20, newest first or most similar first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Learning" }
        "400": { $ref: "#/components/responses/BadInput" }
  /partnerships/{partnership}/learning/evidence:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: checkEvidence
      tags: [learning]
      summary: Check the evidence for an inspector
      description: >
        What a download would hold, and what the name check would leave out. It covers the reviews that the caller can open
        and that were open, had an open action or had a check of impact in the period.
        Business unit and scrutineer only. Recorded in each case's access log.
      parameters:
        - { name: from, in: query, description: "The period's first day. By default, the period lasts twelve months.", schema: { type: string, format: date } }
        - { name: to, in: query, description: "The period's last day. By default, today.", schema: { type: string, format: date } }
        - { name: about, in: query, description: Omit for both., schema: { type: string, enum: [children, adults] } }
        - { name: theme, in: query, description: The id of a theme. Omit for all., schema: { type: string } }
      responses:
        "200":
          description: What the download would hold.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Evidence" }
        "400": { $ref: "#/components/responses/BadInput" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/learning/evidence/download:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: downloadEvidence
      tags: [learning]
      summary: Download the evidence for an inspector
      description: >
        A Word document that follows each review to its findings, actions and impact, and a folder of the actions' files. It is
        streamed, and the service keeps no copy. Business unit and scrutineer only. Recorded in each case's access log, with
        each file and any reason for including it.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/EvidenceSelection" }
            example: { from: "2026-04-01", to: "2027-03-31", about: children }
      responses:
        "200":
          description: A zip file.
          content:
            application/zip:
              schema: { type: string, format: binary }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/learning/shared:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listSharedLearning
      tags: [learning]
      summary: List bulletins and learning events
      description: >
        Every bulletin, and the events that the caller's agency is invited to or whose review they read.
      responses:
        "200":
          description: The list, newest first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SharedLearningList" }
  /partnerships/{partnership}/learning/shared/{learningItem}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: learningItem, in: path, required: true, description: The id of a bulletin or learning event., schema: { type: string } }
    get:
      operationId: getSharedLearning
      tags: [learning]
      summary: Get a bulletin or learning event
      description: >
        Needs no access to the case that it came from.
      responses:
        "200":
          description: The bulletin or event.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SharedLearning" }
    post:
      operationId: answerSharedLearning
      tags: [learning]
      summary: Answer a bulletin or learning event
      description: >
        An agency answers for itself, and the business unit for any agency. A later answer replaces an earlier one.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SharingEntry" }
            example: { do: confirm-shared, agency: police, "on": "2026-06-09", briefed: "All custody sergeants, at their shift briefings." }
      responses:
        "200":
          description: The updated bulletin or event.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SharedLearning" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/learning/shared/{learningItem}/files/{number}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: learningItem, in: path, required: true, description: The id of a bulletin or learning event., schema: { type: string } }
      - { name: number, in: path, required: true, description: "The position of the file, from 1.", schema: { type: integer, minimum: 1 } }
    get:
      operationId: getBulletinFile
      tags: [learning]
      summary: Download a file of a bulletin
      description: >
        The file is named after the bulletin, and has no properties such as its author. One with hidden content comes as a PDF without it.
      responses:
        "200":
          description: The file.
          content:
            application/octet-stream:
              schema: { type: string, format: binary }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/participants/import:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: The id of the course within the case or matter., schema: { type: string } }
    post:
      operationId: importParticipants
      tags: [learning]
      summary: Preview or import the participants of a course from a spreadsheet or Word table
      description: >-
        For those who may add to the course.
        Without `save`, nothing changes. Repeating a request adds nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ImportRequest" }
      responses:
        "200":
          description: What was imported, or would be.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/HistoryImport" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/learning:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getCaseLearning
      tags: [learning]
      summary: Get the learning of a case or matter
      description: >
        Only for those who can read a review of it in full. Each finding and recommendation comes with earlier ones.
      responses:
        "200":
          description: The learning of each review that the caller reads.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseLearning" }
    post:
      operationId: recordLearning
      tags: [learning]
      summary: Record a finding, a learning event or part of a course
      description: >
        To withdraw a finding or a participant, send `correct` to the case with its `place`. A bulletin is sent as a
        publication. Maximum body size: 256 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/LearningEntry" }
            example: { do: record-finding, review: review-1, text: Missed appointments were not followed up., themes: [neglect] }
      responses:
        "200":
          description: The updated learning.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseLearning" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /survey:
    post:
      operationId: useSurveyLink
      tags: [learning]
      summary: Read or answer a course survey
      security: []
      description: >
        The link is the only authority. Without `answers` it returns the questions and changes nothing. With them it
        stores the reply, once.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SurveyReply" }
            example: { link: "https://candour.example.org/survey/ashmere/mJ3cW1x0mQk7Jm0cG1Z5Yw8b2r4t6u8i0o2p4a6s8d0" }
      responses:
        "200":
          description: What the link can do now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SurveyForm" }
        "400": { $ref: "#/components/responses/BadInput" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }

components:
  schemas:
    EvidenceSelection:
      type: object
      additionalProperties: false
      properties:
        from: { type: string, format: date, description: "The period's first day. By default, the period lasts twelve months." }
        to: { type: string, format: date, description: "The period's last day. By default, today." }
        about: { type: string, enum: [children, adults], description: Omit for both. }
        theme: { type: string, description: The id of a theme. Omit for all. }
        include:
          type: array
          description: Files to include although their check is `matched`, `unreadable` or `not-read-yet`.
          items:
            type: object
            required: [file, reason]
            additionalProperties: false
            properties:
              file: { type: string, description: The file's id. }
              reason: { type: string, enum: [identifies-no-one, required-by-inspector] }
    Evidence:
      x-record: org.candour.api.assurance.evidence.EvidenceResponse
      properties:
        withoutFindings: { description: "The period's reviews that have no findings, whatever the theme." }
        abandonedActions: { description: How many actions were closed without being completed. }
        uncheckedActions: { description: How many completed actions have not been checked for impact. }
        textsLeftOut: { description: The texts that the document leaves out because they match the name check. }
        someReviewsClosed: { description: "Whether the partnership has a review, of any date, that the caller cannot open." }
        awaitingDeclarations: { description: The references of cases that are left out until the caller makes their declarations. }
    EvidenceReview:
      x-record: org.candour.api.assurance.evidence.EvidenceResponse$Review
      properties:
        published: { description: Absent unless its report is public today. }
    EvidenceText:
      x-record: org.candour.api.assurance.evidence.EvidenceResponse$Text
      properties:
        matches: { description: "The first words that matched, as far as the caller may be told them." }
    EvidenceFile:
      x-record: org.candour.api.assurance.evidence.EvidenceResponse$File
      properties:
        check:
          type: string
          enum: [passed, matched, unreadable, not-read-yet, restricted, unavailable]
          description: A file that has passed is included. One that is restricted or unavailable never is. The rest need a reason.
        matches: { description: "The first words that matched, as far as the caller may be told them." }
        hiddenContent: { description: The kinds of content that it holds and does not show. }
        copy: { description: Whether the download has a PDF without that content in place of the file. }
    SampleToDraw:
      type: object
      required: [from, to, size, seed]
      additionalProperties: false
      properties:
        from: { type: string, format: date, description: The earliest date of a case's first referral. }
        to: { type: string, format: date, description: The latest date of a case's first referral. }
        concept: { type: string, description: "Only cases with a review in this common category. Omit for any kind." }
        size: { type: integer, minimum: 1, maximum: 50, description: "The sample size. If there are fewer eligible cases, all are selected." }
        seed: { type: string, pattern: "^[A-Za-z0-9-]{1,40}$", description: "The seed that determines the selection. Generate it randomly, or agree one in advance." }
    JointAuditChoice:
      x-record: org.candour.api.assurance.scrutiny.JointChoiceResponse
      description: "Where the caller could audit the cases of a figure."
      additionalProperties: true
      properties:
        joint: { description: "A new id, to send when drawing the samples." }
    JointAuditCandidate:
      x-record: org.candour.api.assurance.scrutiny.JointChoiceResponse$Candidate
      description: "One partnership’s share of a figure. Its numbers are absent while the caller audits it blind."
      additionalProperties: true
      properties:
        outOf: { description: "The decisions, or the referrals that met or missed their limit." }
        unavailableTypes: { description: "Why each other type of audit cannot be begun. If there are any, name the type even if only one is free." }
        eligibility: { description: "How many cases can be audited, and why no more." }
    JointAuditFigure:
      x-record: org.candour.api.assurance.scrutiny.JointAuditResponse$Figure
      description: "The figure whose cases are audited."
      additionalProperties: true
    JointAudit:
      x-record: org.candour.api.assurance.scrutiny.JointAuditResponse
      description: "One ordinary audit in each partnership, sharing an id."
      additionalProperties: true
      properties:
        missing: { description: "Present if a chosen partnership has no part." }
        revision: { description: "Changes when a draft is saved, or a part leaves." }
    JointAuditPart:
      x-record: org.candour.api.assurance.scrutiny.JointAuditResponse$Part
      description: "One partnership’s audit. References repeat across partnerships."
      additionalProperties: true
    JointAuditCase:
      x-record: org.candour.api.assurance.scrutiny.JointAuditResponse$Case
      description: "A sampled case. One that is left out has no reference, and a blind one no date or exceptions."
      additionalProperties: true
      properties:
        verdict: { description: "`agree`, `partly` or `disagree`, once the worksheet is complete." }
    JointAuditVerdicts:
      x-record: org.candour.application.assurance.scrutiny.Verdicts
      description: "The caller’s views in the completed worksheets."
      additionalProperties: true
    JointAuditResult:
      x-record: org.candour.api.assurance.scrutiny.JointAuditResponse$Result
      description: "A joint audit after a change."
      additionalProperties: true
    JointAuditFailure:
      x-record: org.candour.api.assurance.scrutiny.JointAuditResponse$Failure
      description: "Why a change failed in one partnership."
      additionalProperties: true
    JointAuditToDraw:
      type: object
      required: [joint, figure, parts, size]
      properties:
        joint: { type: string, description: "The id that was offered for the figure." }
        figure: { type: string }
        year: { type: string }
        years: { type: string }
        type: { type: string }
        parts:
          type: array
          items:
            type: object
            required: [partnership]
            properties:
              partnership: { type: string }
              auditType: { type: string, description: "Needed if the partnership offers several." }
        size: { type: integer, minimum: 1, maximum: 50, description: "The number of cases in each partnership." }
        blind: { type: boolean, description: "Refused if the figure gives away the outcome." }
    JointAuditEntry:
      oneOf:
        - $ref: "#/components/schemas/SaveJointConclusions"
        - $ref: "#/components/schemas/SubmitJointReport"
      discriminator:
        propertyName: do
        mapping:
          save-conclusions: "#/components/schemas/SaveJointConclusions"
          submit-report: "#/components/schemas/SubmitJointReport"
    SaveJointConclusions:
      type: object
      description: "Copies the conclusions into each part that has not been submitted."
      required: [do, conclusionsMarkdown, revision]
      properties:
        do: { type: string, enum: [save-conclusions] }
        conclusionsMarkdown: { type: string }
        revision: { type: integer, format: int64 }
    SubmitJointReport:
      type: object
      description: "Submits each part, once all are ready. Its report gets the others’ unnamed total, if that covers two partnerships and ten cases."
      required: [do, revision]
      properties:
        do: { type: string, enum: [submit-report] }
        revision: { type: integer, format: int64 }
        matchReason: { type: string, description: "Why words that match a part’s own cases can be shared with its board." }
    ScrutinyWorkspaces:
      x-record: org.candour.api.assurance.scrutiny.WorkspaceResponse$All
      description: "The partnerships that the caller scrutinises, the most urgent first."
      additionalProperties: true
    ScrutinyWorkspace:
      x-record: org.candour.api.assurance.scrutiny.WorkspaceResponse
      description: "The caller’s scrutiny of one partnership."
      additionalProperties: true
      properties:
        diary: { description: "The caller’s own entries." }
        meetings: { description: "The meetings of three months either side of today." }
    ScrutinyTask:
      x-record: org.candour.application.assurance.scrutiny.ScrutinyWorkspace$Task
      description: "Something that the caller owes."
      additionalProperties: true
      properties:
        target: { description: "The type of audit, the id of the duty, or the reference of the audit or case." }
        overdue: { description: "False for a target date that has passed." }
        neededBy: { description: "For a task with no due date, the date of the work that needs it." }
    ScrutinyDiaryEntry:
      x-record: org.candour.application.assurance.scrutiny.ScrutinyWorkspace$DiaryEntry
      description: "A diary entry, which only its author can read."
      additionalProperties: true
      properties:
        planned: { description: "Whether it was saved before its date." }
    ScrutinyMeeting:
      x-record: org.candour.application.assurance.scrutiny.ScrutinyWorkspace$Meeting
      description: "A meeting that could be observed."
      additionalProperties: true
      properties:
        id: { description: "The ids of its body and of the meeting, with a slash between." }
    ScrutinyAudit:
      x-record: org.candour.api.assurance.scrutiny.ScrutinyAuditResponse
      description: "A scrutineer’s audit. It is also a matter, with the same reference."
      additionalProperties: true
      properties:
        abandoned: { description: "Whether its author lost the role before submitting." }
        previous: { description: "Those of earlier audits. Empty in a list." }
        joint: { description: "The id of the joint audit that it is part of, for its author only." }
    ScrutinyWork:
      x-record: org.candour.api.assurance.scrutiny.ScrutinyAuditResponse$Work
      description: "The sample and the draft, for their author only."
      additionalProperties: true
      properties:
        assembledFindings: { description: "The points from the worksheets." }
        findings: { description: "Empty while the report uses the assembled findings." }
        revision: { description: "0 until the draft is first saved." }
    ScrutinyCase:
      x-record: org.candour.application.assurance.scrutiny.ScrutinyAuditView$Case
      description: "A sampled case. One that is left out has no reference."
      additionalProperties: true
    ScrutinyRecommendation:
      x-record: org.candour.application.assurance.scrutiny.ScrutinyAuditView$Recommendation
      description: "A submitted recommendation."
      additionalProperties: true
      properties:
        answer: { description: "Absent until it has an action or a reason for having none." }
    ScrutinyWorksheet:
      x-record: org.candour.api.assurance.scrutiny.WorksheetResponse
      description: "The worksheet for one case. While it is blind it has no findings or answers."
      additionalProperties: true
      properties:
        findings: { description: "The decision, reasons, quorum, timing and outside feedback." }
        papers: { description: "What the decision makers saw." }
        answers: { type: object, additionalProperties: true }
        limits: { description: "Empty while it is blind." }
        exceptions: { description: "Those of the audited review, whether owed or settled. Empty while it is blind." }
    ScrutinyWorksheetLimit:
      x-record: org.candour.api.assurance.scrutiny.WorksheetResponse$Limit
      properties:
        first: { description: "Whether it is the first time limit, as opposed to another national one." }
    ScrutinyOption:
      x-record: org.candour.domain.form.Option
      description: "An option of the decision."
      additionalProperties: true
    ScrutinyFile:
      x-record: org.candour.api.assurance.scrutiny.WorksheetResponse$File
      description: "A file attached to the referral or a return."
      additionalProperties: true
    ScrutinySection:
      x-record: org.candour.application.assurance.scrutiny.Section
      description: "A headed part of a worksheet or report."
      additionalProperties: true
    ScrutinyLine:
      x-record: org.candour.application.assurance.scrutiny.Section$Line
      description: "A paragraph. Its label may be empty."
      additionalProperties: true
    ScrutinyReport:
      x-record: org.candour.api.assurance.scrutiny.ScrutinyAuditResponse$Report
      description: "The submitted report, or the caller’s own draft."
      additionalProperties: true
    ScrutinyAuditToBegin:
      type: object
      description: "The audit to begin."
      required: [type]
      properties:
        type: { type: string, description: "The id of a type of matter that has `scrutiny audit`." }
    ScrutinyAuditEntry:
      oneOf:
        - $ref: "#/components/schemas/TakeScrutinySample"
        - $ref: "#/components/schemas/RecordOwnDecision"
        - $ref: "#/components/schemas/RevealOutcome"
        - $ref: "#/components/schemas/SaveWorksheet"
        - $ref: "#/components/schemas/LeaveOutCase"
        - $ref: "#/components/schemas/SaveScrutinyReport"
        - $ref: "#/components/schemas/SubmitScrutinyReport"
      discriminator:
        propertyName: do
        mapping:
          take-sample: "#/components/schemas/TakeScrutinySample"
          record-own-decision: "#/components/schemas/RecordOwnDecision"
          reveal-outcome: "#/components/schemas/RevealOutcome"
          save-worksheet: "#/components/schemas/SaveWorksheet"
          leave-out-case: "#/components/schemas/LeaveOutCase"
          save-report: "#/components/schemas/SaveScrutinyReport"
          submit-report: "#/components/schemas/SubmitScrutinyReport"
    TakeScrutinySample:
      type: object
      description: "Draws from the decided reviews that the caller can read. With `blind`, each case is closed to the caller until they decide it."
      required: [do, from, to, size, seed]
      properties:
        do: { type: string, enum: [take-sample] }
        from: { type: string, format: date }
        to: { type: string, format: date }
        concept: { type: string }
        size: { type: integer }
        seed: { type: string }
        blind: { type: boolean }
    RecordOwnDecision:
      type: object
      description: "Records the caller’s decision on a blind case, and reveals the outcome."
      required: [do, position, option, reasons]
      properties:
        do: { type: string, enum: [record-own-decision] }
        position: { type: integer, description: "The case’s position in the sample, from 1." }
        option: { type: string }
        reasons: { type: string }
    RevealOutcome:
      type: object
      description: "Reveals the outcome of a blind case without deciding it."
      required: [do, position]
      properties:
        do: { type: string, enum: [reveal-outcome] }
        position: { type: integer, description: "The case’s position in the sample, from 1." }
    SaveWorksheet:
      type: object
      description: "Replaces the answers on a worksheet, which may be unfinished."
      required: [do, position, answers]
      properties:
        do: { type: string, enum: [save-worksheet] }
        position: { type: integer, description: "The case’s position in the sample, from 1." }
        answers: { type: object, additionalProperties: true }
    LeaveOutCase:
      type: object
      description: "Declares the caller’s conflict of interest in a sampled case."
      required: [do, position, reason]
      properties:
        do: { type: string, enum: [leave-out-case] }
        position: { type: integer, description: "The case’s position in the sample, from 1." }
        reason: { type: string }
    SaveScrutinyReport:
      type: object
      description: "Replaces the draft."
      required: [do]
      properties:
        do: { type: string, enum: [save-report] }
        findings: { type: string }
        conclusions: { type: string }
        format: { type: string, enum: [plain, markdown], description: "Of `findings` and `conclusions`; `plain` if omitted. Markdown has paragraphs, headings, lists and tables only." }
        recommendations: { type: array, items: { $ref: "#/components/schemas/ScrutinyDraftRecommendation" } }
        revision: { type: integer, format: int64, description: "The revision that was edited. Omit it the first time." }
    SubmitScrutinyReport:
      type: object
      description: "Submits the draft, which needs conclusions and every worksheet."
      required: [do]
      properties:
        do: { type: string, enum: [submit-report] }
        revision: { type: integer, format: int64 }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    ScrutinyDraftRecommendation:
      type: object
      description: "A recommendation in a draft."
      required: [text]
      properties:
        text: { type: string }
    ScrutinyDiaryChange:
      oneOf:
        - $ref: "#/components/schemas/SaveDiaryEntry"
        - $ref: "#/components/schemas/RemoveDiaryEntry"
      discriminator:
        propertyName: do
        mapping:
          save-diary-entry: "#/components/schemas/SaveDiaryEntry"
          remove-diary-entry: "#/components/schemas/RemoveDiaryEntry"
    SaveDiaryEntry:
      type: object
      description: "Adds an entry, or replaces one. It needs a subject or a meeting."
      required: [do, activity, "on"]
      properties:
        do: { type: string, enum: [save-diary-entry] }
        replaces: { type: integer, format: int64 }
        activity: { type: string, enum: [observation, one-to-one, other] }
        "on": { type: string, format: date }
        meeting: { type: string }
        subject: { type: string }
        notes: { type: string }
    RemoveDiaryEntry:
      type: object
      description: "Removes an entry."
      required: [do, place]
      properties:
        do: { type: string, enum: [remove-diary-entry] }
        place: { type: integer, format: int64 }
    Samples:
      x-record: org.candour.api.assurance.scrutiny.SampleResponse$All
    SampleRow:
      x-record: org.candour.api.assurance.scrutiny.SampleResponse$Row
      properties:
        place: { description: "The sequence number of its entry in the partnership journal." }
        by: { description: The name of the user who drew the sample. }
        concept: { description: "The kind of review, as a common category. Absent for any kind." }
        size: { description: "The requested sample size. Absent if hidden from the caller." }
        population: { description: "The number of eligible cases. Absent if hidden from the caller." }
    Sample:
      x-record: org.candour.api.assurance.scrutiny.SampleResponse
      description: |
        If a conflict of interest bars the caller from any case in the partnership, figures that could reveal that
        case are hidden: the sample's `size` and `population`, `populationHash`, `drawn` and `repeated` are all
        absent. They are shown for a sample that the caller drew while already barred, because the case cannot have
        affected them.
      properties:
        populationHash: { description: "The hex SHA-256 of the references of all eligible cases, sorted, each followed by a newline. Absent if hidden from the caller." }
        drawn: { description: "The number of cases drawn. Absent if hidden from the caller." }
        cases: { description: "The sampled cases that the caller can access, in draw order." }
    SampleCase:
      x-record: org.candour.application.assurance.scrutiny.SampleView$Drawn
      properties:
        number: { description: "The ranking value: the hex SHA-256 of the seed, a space and the reference." }
        received: { description: When its first referral was received. }
        concepts: { description: "The case's kinds of review, as common categories." }
        notes: { description: The number of scrutineer's notes on the case. }
    SampleAgain:
      x-record: org.candour.application.assurance.scrutiny.SampleView$Repeated
      description: "The result of repeating the draw now for the caller. Absent if hidden from the caller."
      properties:
        same: { description: Whether the eligible cases and the selection are unchanged. }
        population: { description: The number of eligible cases now. }
        added: { description: The number of cases that have become eligible since the draw. }
        gone: { description: "The number of cases that are no longer eligible because their record was corrected." }
    Audit:
      x-record: org.candour.api.assurance.audit.AuditResponse
      properties:
        step: { description: The step whose returns are the forms. }
    DraftedAuditReport:
      x-record: org.candour.api.assurance.audit.AuditReportResponse
      properties:
        warning: { description: "What the report would leave out if it were sent now, because a form is outstanding." }
        outdated: { description: "The headings of the sections whose results or findings have changed since the report was sent." }
    DraftedAuditSection:
      x-record: org.candour.api.assurance.audit.AuditReportResponse$Section
      properties:
        markdown: { description: "The same text with its structure. Send it back with `format: markdown`." }
    DraftedAuditTable:
      x-record: org.candour.api.assurance.audit.AuditReportResponse$Table
    AuditReportText:
      type: object
      additionalProperties: false
      properties:
        text: { type: string, description: Omit it to draft the section from the record again. }
        format: { type: string, enum: [plain, markdown], description: "Of `text`; `plain` if omitted. Markdown has paragraphs, headings, lists and tables only." }
        revision: { type: integer, format: int64, description: The revision that the text is based on. Omit it for the first save. }
        matchReason: { type: string, description: Why words that may identify a person can be shared. }
    AuditReportSubmission:
      type: object
      additionalProperties: false
      properties:
        matchReason: { type: string, description: Why words that may identify a person can be shared. }
    AuditQuestion:
      x-record: org.candour.api.assurance.audit.AuditResponse$Asked
      properties:
        kind: { enum: [open, graded, numeric] }
    AuditGradeCount:
      x-record: org.candour.application.assurance.audit.AuditView$GradeCount
    AuditSubject:
      x-record: org.candour.api.assurance.audit.AuditResponse$Subject
    AuditAgency:
      x-record: org.candour.api.assurance.audit.AuditResponse$Party
      properties:
        received: { description: The subjects on which it has sent a form. }
    AuditConcern:
      x-record: org.candour.api.assurance.audit.AuditResponse$Concern
    AuditForm:
      x-record: org.candour.api.assurance.audit.AuditFormResponse
    AuditAnswer:
      x-record: org.candour.api.assurance.audit.AuditFormResponse$Line
      properties:
        answer: { description: "The text, grade or number, or `No information available`." }
        evidence: { description: "The evidence for a grade, or the reason for a moderated one." }
    AuditQuestionEntry:
      type: object
      required: [text, kind]
      additionalProperties: false
      properties:
        id: { type: string, maxLength: 200, description: "Give it to reword a question, so that answers still carry forward." }
        text: { type: string, maxLength: 1000 }
        kind: { type: string, enum: [open, graded, numeric] }
    AuditEntry:
      type: object
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [set-audit-questions, copy-audit-questions, record-audit-subject, remove-audit-subject, save-audit-form, send-audit-form, moderate-audit-form, raise-audit-concern, update-audit-concern] }
        questions: { type: array, items: { $ref: "#/components/schemas/AuditQuestionEntry" } }
        grades: { type: array, items: { type: string } }
        from: { type: string, maxLength: 200, description: "The reference of the audit to copy." }
        subject: { type: string, maxLength: 200, description: "Omit it to add a subject, and in a self-assessment." }
        name: { type: string, maxLength: 200, description: "The name of the subject." }
        born: { type: string, format: date }
        number: { type: string, maxLength: 200, description: "An NHS or record number." }
        agency: { type: string, maxLength: 200, description: "The agency whose form or concern it is." }
        answers: { type: array, description: Questions that are not listed keep their answers., items: { $ref: "#/components/schemas/AuditAnswer" } }
        negativesConfirmed: { type: boolean, description: "Confirms that each negative number is meant. Without it, a form that has one is not sent." }
        restUnavailable: { type: boolean, description: "Answers each blank question with `No information available`." }
        text: { type: string, maxLength: 20000, description: "The concern." }
        concern: { type: integer, format: int64 }
        sharedWith: { type: string, maxLength: 200, description: "Who was told of the concern. Needs `sharedOn`." }
        sharedOn: { type: string, format: date }
        action: { type: string, maxLength: 20000, description: "What the lead did, which closes the concern." }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    Learning:
      x-record: org.candour.api.assurance.learning.LearningResponse
    Theme:
      x-record: org.candour.api.assurance.learning.LearningResponse$ThemeResponse
      description: The counts cover only what the caller may see.
      properties:
        countsAs: { description: "The default theme that it is also listed under." }
    LearningItem:
      x-record: org.candour.api.assurance.learning.LearningItemResponse
      description: A finding or recommendation.
      properties:
        reference: { description: "Absent if it is shared from a review that the caller cannot open." }
        identical: { description: "In earlier learning, how many others with the same wording, actions and impact it stands for." }
        responses: { description: "Why the partnership did not act." }
    LearningAction:
      x-record: org.candour.application.assurance.learning.LearningItem$Action
    CaseLearning:
      x-record: org.candour.api.assurance.learning.CaseLearningResponse
      properties:
        links: { description: "Only in the response to `send-survey`, if the links cannot be emailed." }
    ReviewLearning:
      x-record: org.candour.api.assurance.learning.CaseLearningResponse$ReviewLearning
    LearningWithEarlier:
      x-record: org.candour.api.assurance.learning.CaseLearningResponse$EntryResponse
      description: Having nothing earlier does not show that it is new.
      properties:
        place: { description: "The entry to withdraw, for a finding." }
    Course:
      x-record: org.candour.api.assurance.learning.CaseLearningResponse$CourseResponse
      properties:
        otherFindings: { description: "How many linked findings the caller cannot see." }
    CourseParticipant:
      x-record: org.candour.engine.learning.Course$Participant
    CourseSurvey:
      x-record: org.candour.api.assurance.learning.CaseLearningResponse$SurveyResponse
      properties:
        withheld: { description: "With fewer than 5 replies, there are no counts or comments." }
    SurveyQuestion:
      x-record: org.candour.api.assurance.learning.SurveyQuestionResponse
      description: Without options, it asks for an optional comment.
    SurveyOption:
      x-record: org.candour.api.assurance.learning.SurveyQuestionResponse$OptionResponse
    SurveyComment:
      x-record: org.candour.api.assurance.learning.SurveyQuestionResponse$CommentResponse
    SurveyLink:
      x-record: org.candour.api.assurance.learning.CaseLearningResponse$SurveyLinkResponse
    SurveyForm:
      x-record: org.candour.api.assurance.learning.SurveyLinkResource$SurveyFormResponse
    SurveyReply:
      type: object
      required: [link]
      additionalProperties: false
      properties:
        link: { type: string, maxLength: 500 }
        answers: { type: object, additionalProperties: { type: string }, description: "By question id: the id of an option, or a comment." }
    SharedLearningList:
      x-record: org.candour.api.assurance.learning.SharedLearningResponse$All
    SharedLearning:
      x-record: org.candour.api.assurance.learning.SharedLearningResponse
      description: A bulletin or a learning event.
      properties:
        reference: { description: "Only for a full reader of its review." }
        agencies: { description: "All of them for a full reader, and otherwise only the caller's own." }
    Bulletin:
      x-record: org.candour.api.assurance.learning.SharedLearningResponse$BulletinResponse
      properties:
        files: { description: "How many files it has." }
    LearningEventDetails:
      x-record: org.candour.api.assurance.learning.SharedLearningResponse$EventResponse
    AgencySharing:
      x-record: org.candour.api.assurance.learning.SharedLearningResponse$AgencyResponse
    LearningEntry:
      oneOf:
        - $ref: "#/components/schemas/RecordFinding"
        - $ref: "#/components/schemas/ClassifyFinding"
        - $ref: "#/components/schemas/ClassifyRecommendation"
        - $ref: "#/components/schemas/ArrangeLearningEvent"
        - $ref: "#/components/schemas/CancelLearningEvent"
        - $ref: "#/components/schemas/RecordEventAttendance"
        - $ref: "#/components/schemas/LinkFindings"
        - $ref: "#/components/schemas/AddParticipants"
        - $ref: "#/components/schemas/SendSurvey"
        - $ref: "#/components/schemas/RemoveSurveyComment"
      discriminator:
        propertyName: do
        mapping:
          record-finding: "#/components/schemas/RecordFinding"
          classify-finding: "#/components/schemas/ClassifyFinding"
          classify-recommendation: "#/components/schemas/ClassifyRecommendation"
          arrange-learning-event: "#/components/schemas/ArrangeLearningEvent"
          cancel-learning-event: "#/components/schemas/CancelLearningEvent"
          record-event-attendance: "#/components/schemas/RecordEventAttendance"
          link-findings: "#/components/schemas/LinkFindings"
          add-participants: "#/components/schemas/AddParticipants"
          send-survey: "#/components/schemas/SendSurvey"
          remove-survey-comment: "#/components/schemas/RemoveSurveyComment"
    RecordFinding:
      type: object
      description: Records a finding with at least one theme.
      required: [do, review, text, themes]
      additionalProperties: false
      properties:
        do: { type: string, enum: [record-finding] }
        review: { type: string, maxLength: 200 }
        text: { type: string, maxLength: 2000 }
        themes: { type: array, items: { type: string, maxLength: 200 } }
        goodPractice: { type: boolean }
        repeated: { type: boolean }
        shared: { type: boolean, description: "Lets the whole partnership read it. Only the business unit can change this." }
        addressedBy: { type: array, items: { type: string, maxLength: 200 }, description: "The ids of recommendations and actions of the review." }
    ClassifyFinding:
      type: object
      description: Replaces how a finding is filed, and corrects its words if `text` is given. It keeps its id and date.
      required: [do, review, finding, themes]
      additionalProperties: false
      properties:
        do: { type: string, enum: [classify-finding] }
        review: { type: string, maxLength: 200 }
        finding: { type: string, maxLength: 200 }
        text: { type: string, maxLength: 2000, description: "Its new words. Only the business unit can reword a finding that is shared." }
        themes: { type: array, items: { type: string, maxLength: 200 } }
        goodPractice: { type: boolean }
        repeated: { type: boolean }
        shared: { type: boolean, description: "Lets the whole partnership read it. Only the business unit can change this." }
        addressedBy: { type: array, items: { type: string, maxLength: 200 }, description: "The ids of recommendations and actions of the review." }
    ClassifyRecommendation:
      type: object
      description: Replaces the themes of a recommendation.
      required: [do, review, recommendation]
      additionalProperties: false
      properties:
        do: { type: string, enum: [classify-recommendation] }
        review: { type: string, maxLength: 200 }
        recommendation: { type: string, maxLength: 200 }
        themes: { type: array, items: { type: string, maxLength: 200 } }
    ArrangeLearningEvent:
      type: object
      description: Invites agencies, or changes the `event` named.
      required: [do, review, title, venue, startsAt, agencies]
      additionalProperties: false
      properties:
        do: { type: string, enum: [arrange-learning-event] }
        review: { type: string, maxLength: 200 }
        event: { type: string, maxLength: 200 }
        title: { type: string, maxLength: 200 }
        venue: { type: string, maxLength: 2000 }
        startsAt: { $ref: "#/components/schemas/GivenWhen" }
        agencies: { type: array, items: { type: string, maxLength: 200 } }
    CancelLearningEvent:
      type: object
      description: Cancels an event that has not been held.
      required: [do, review, event]
      additionalProperties: false
      properties:
        do: { type: string, enum: [cancel-learning-event] }
        review: { type: string, maxLength: 200 }
        event: { type: string, maxLength: 200 }
    RecordEventAttendance:
      type: object
      description: Records the agencies that came, and completes the step that holds the event.
      required: [do, review, event, attended]
      additionalProperties: false
      properties:
        do: { type: string, enum: [record-event-attendance] }
        review: { type: string, maxLength: 200 }
        event: { type: string, maxLength: 200 }
        attended: { type: array, items: { type: string, maxLength: 200 } }
    LinkFindings:
      type: object
      description: Replaces the findings that a course teaches, except any that the caller cannot see.
      required: [do, review]
      additionalProperties: false
      properties:
        do: { type: string, enum: [link-findings] }
        review: { type: string, maxLength: 200 }
        findings: { type: array, items: { type: string, maxLength: 200 } }
    AddParticipants:
      type: object
      description: Adds people to a course. A repeated address counts once.
      required: [do, review, list]
      additionalProperties: false
      properties:
        do: { type: string, enum: [add-participants] }
        review: { type: string, maxLength: 200 }
        list: { type: string, description: "One line for each person: name, email address and optionally the address of their manager. If there is a line of headings, the columns follow it." }
    SendSurvey:
      type: object
      description: Sends a survey and completes its step, or reminds those who have not replied.
      required: [do, review, audience]
      additionalProperties: false
      properties:
        do: { type: string, enum: [send-survey] }
        review: { type: string, maxLength: 200 }
        audience: { type: string, enum: [participants, managers] }
        why: { type: string, description: "The reason for not following a rule." }
    RemoveSurveyComment:
      type: object
      description: Deletes a comment. Only for the business unit.
      required: [do, review, audience, comment]
      additionalProperties: false
      properties:
        do: { type: string, enum: [remove-survey-comment] }
        review: { type: string, maxLength: 200 }
        audience: { type: string, enum: [participants, managers] }
        comment: { type: string, maxLength: 200 }
    SharingEntry:
      oneOf:
        - $ref: "#/components/schemas/NameAttendee"
        - $ref: "#/components/schemas/ConfirmShared"
        - $ref: "#/components/schemas/RemindToShare"
      discriminator:
        propertyName: do
        mapping:
          name-attendee: "#/components/schemas/NameAttendee"
          confirm-shared: "#/components/schemas/ConfirmShared"
          remind-to-share: "#/components/schemas/RemindToShare"
    NameAttendee:
      type: object
      description: Says who will attend a learning event.
      required: [do, agency, name, role]
      additionalProperties: false
      properties:
        do: { type: string, enum: [name-attendee] }
        agency: { type: string, maxLength: 200 }
        name: { type: string, maxLength: 200 }
        role: { type: string, enum: [manager, auditor, lead-practitioner, other] }
    ConfirmShared:
      type: object
      description: Confirms which staff were briefed, and when.
      required: [do, agency, "on", briefed]
      additionalProperties: false
      properties:
        do: { type: string, enum: [confirm-shared] }
        agency: { type: string, maxLength: 200 }
        "on": { type: string, format: date }
        briefed: { type: string, maxLength: 2000 }
    RemindToShare:
      type: object
      description: Emails the agencies that have not answered, at most once a day.
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [remind-to-share] }
