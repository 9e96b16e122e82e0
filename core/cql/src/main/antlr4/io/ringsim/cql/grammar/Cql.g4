/*
 * The CQL grammar of Cassandra 5.0.
 *
 * Type and function names are not keywords; they are resolved when a statement is prepared. All clauses share one rule for
 * terms. TermReader rejects column references in the clauses that do not allow them.
 */
grammar Cql;

options {
    caseInsensitive = true;
}

root
    : statement ';'* EOF
    ;

statement
    : select
    | write
    | batch
    | use
    | truncate
    | createKeyspace
    | alterKeyspace
    | dropKeyspace
    | createTable
    | alterTable
    | dropTable
    | createType
    | alterType
    | dropType
    | createIndex
    | dropIndex
    | dropFunction
    | dropView
    | describe
    | role
    | unsupported
    ;

/* ---- SELECT ---- */

select
    : SELECT JSON? DISTINCT? selection FROM table = qualifiedName (WHERE where)? (GROUP BY term (',' term)*)?
        (ORDER BY ordering (',' ordering)*)? (PER PARTITION LIMIT perPartition = count)? (LIMIT limit = count)?
        (ALLOW FILTERING)?
    ;

selection
    : '*'
    | selector (',' selector)*
    ;

selector
    : term (AS name)?
    ;

ordering
    : name (ANN OF term)? (ASC | DESC)?
    ;

count
    : INTEGER
    | marker
    ;

where
    : relation (AND relation)*
    ;

relation
    : name comparison term                                    # compares
    | name NOT? IN inValues                                     # isIn
    | name NOT? CONTAINS KEY? term                            # contains
    | name LIKE term                                          # isLike
    | name IS NOT NULL                                        # isNotNull
    | name '[' key = term ']' comparison value = term         # comparesEntry
    | TOKEN names comparison term                             # comparesToken
    | names comparison term                                   # comparesTuple
    | names IN inValues                                         # tupleIsIn
    | '(' relation ')'                                        # inBrackets
    ;

names
    : '(' name (',' name)* ')'
    ;

inValues
    : '(' (term (',' term)*)? ')'
    | marker
    ;

comparison
    : '='
    | '<'
    | '<='
    | '>'
    | '>='
    | '!='
    ;

/* ---- INSERT, UPDATE, DELETE and BATCH ---- */

write
    : INSERT INTO table = qualifiedName names VALUES '(' term (',' term)* ')' (IF NOT EXISTS)? using?      # insert
    | INSERT INTO table = qualifiedName JSON json (DEFAULT (NULL | UNSET))? (IF NOT EXISTS)? using?        # insertJson
    | UPDATE table = qualifiedName using? SET assignment (',' assignment)* WHERE where condition?          # update
    | DELETE (deletion (',' deletion)*)? FROM table = qualifiedName using? WHERE where condition?          # delete
    ;

json
    : STRING
    | marker
    ;

using
    : USING attribute (AND attribute)*
    ;

attribute
    : (TIMESTAMP | TTL) count
    ;

assignment
    : name '=' term                                           # assigns
    | name '=' name INTEGER                                   # addsNegative
    | name ('+=' | '-=') term                                 # adds
    | name '[' key = term ']' '=' value = term                # assignsElement
    | name '.' field = name '=' term                          # assignsField
    ;

deletion
    : name ('[' term ']' | '.' field = name)?
    ;

condition
    : IF EXISTS
    | IF test (AND test)*
    ;

test
    : name ('[' key = term ']' | '.' field = name)? (comparison term | IN inValues)
    | name CONTAINS KEY? term
    ;

batch
    : BEGIN (UNLOGGED | COUNTER)? BATCH using? (write ';'?)* APPLY BATCH
    ;

truncate
    : TRUNCATE tableWord? qualifiedName
    ;

use
    : USE name
    ;

/* ---- Schema ---- */

createKeyspace
    : CREATE keyspaceWord ifNotExists? name WITH property (AND property)*
    ;

alterKeyspace
    : ALTER keyspaceWord ifExists? name WITH property (AND property)*
    ;

dropKeyspace
    : DROP keyspaceWord ifExists? name
    ;

createTable
    : CREATE tableWord ifNotExists? qualifiedName '(' tableElement (',' tableElement?)* ')'
        (WITH tableProperty (AND tableProperty)*)?
    ;

tableElement
    : PRIMARY KEY '(' (name | partitionKey = names) (',' name)* ')'   # primaryKey
    | column (PRIMARY KEY)?                                           # tableColumn
    ;

column
    : name type STATIC? mask?
    ;

mask
    : MASKED WITH (DEFAULT | qualifiedName '(' (term (',' term)*)? ')')
    ;

tableProperty
    : property
    | COMPACT STORAGE
    | CLUSTERING ORDER BY '(' clusteringOrder (',' clusteringOrder)* ')'
    ;

clusteringOrder
    : name (ASC | DESC)
    ;

alterTable
    : ALTER tableWord ifExists? qualifiedName alteration
    ;

alteration
    : ADD ifNotExists? (column | '(' column (',' column)* ')')                         # addsColumns
    | DROP ifExists? (name | names) (USING TIMESTAMP INTEGER)?                         # dropsColumns
    | RENAME ifExists? renaming (AND renaming)*                                        # renamesColumns
    | ALTER ifExists? name (TYPE type | mask | DROP MASKED)                            # altersColumn
    | DROP COMPACT STORAGE                                                             # dropsCompactStorage
    | WITH property (AND property)*                                                    # changesProperties
    ;

renaming
    : name TO to = name
    ;

dropTable
    : DROP tableWord ifExists? qualifiedName
    ;

createType
    : CREATE TYPE ifNotExists? qualifiedName '(' typeField (',' typeField?)* ')'
    ;

typeField
    : name type
    ;

alterType
    : ALTER TYPE ifExists? qualifiedName (ADD ifNotExists? typeField | RENAME ifExists? renaming (AND renaming)* | ALTER name TYPE type)
    ;

dropType
    : DROP TYPE ifExists? qualifiedName
    ;

createIndex
    : CREATE CUSTOM? INDEX ifNotExists? index = qualifiedName? ON table = qualifiedName '(' indexTarget (',' indexTarget)* ')'
        (USING STRING)? (WITH property (AND property)*)?
    ;

indexTarget
    : name
    | (VALUES | KEYS | ENTRIES | FULL) '(' name ')'
    ;

dropIndex
    : DROP INDEX ifExists? qualifiedName
    ;

dropFunction
    : DROP (FUNCTION | AGGREGATE) ifExists? qualifiedName signature?
    ;

signature
    : '(' (type (',' type)*)? ')'
    ;

dropView
    : DROP MATERIALIZED VIEW ifExists? qualifiedName
    ;

ifExists
    : IF EXISTS
    ;

ifNotExists
    : IF NOT EXISTS
    ;

tableWord
    : TABLE
    | COLUMNFAMILY
    ;

keyspaceWord
    : KEYSPACE
    | SCHEMA
    ;

property
    : name '=' (literal | name | '{' (entry (',' entry)*)? '}')
    ;

describe
    : (DESCRIBE | DESC) described (WITH INTERNALS)?
    ;

described
    : CLUSTER                                                                          # describesCluster
    | FULL? SCHEMA                                                                     # describesSchema
    | KEYSPACES                                                                        # describesKeyspaces
    | ONLY? KEYSPACE name?                                                             # describesKeyspace
    | (TABLES | TYPES | FUNCTIONS | AGGREGATES)                                        # lists
    | (tableWord | INDEX | MATERIALIZED VIEW | TYPE | FUNCTION | AGGREGATE) qualifiedName  # describesOne
    | qualifiedName                                                                    # describesAny
    ;

/* ---- Roles ---- */

role
    : CREATE ROLE ifNotExists? roleName (WITH roleOption (AND roleOption)*)?          # createRole
    | ALTER ROLE ifExists? roleName (WITH roleOption (AND roleOption)*)?              # alterRole
    | CREATE USER ifNotExists? roleName userOptions                                   # createUser
    | ALTER USER ifExists? roleName userOptions                                       # alterUser
    | DROP (ROLE | USER) ifExists? roleName                                           # dropRole
    | LIST (ROLES (OF roleName)? NORECURSIVE? | USERS)                                # listRoles
    | (GRANT permissions ON resource TO | REVOKE permissions ON resource FROM) roleName  # changePermissions
    | (GRANT roleName TO | REVOKE roleName FROM) roleName                             # changeMembership
    | LIST permissions (ON resource)? (OF roleName)? NORECURSIVE?                     # listPermissions
    ;

permissions
    : ALL PERMISSIONS?
    | permission PERMISSION? (',' permission PERMISSION?)*
    ;

permission
    : CREATE | ALTER | DROP | SELECT | MODIFY | AUTHORIZE | DESCRIBE | EXECUTE | UNMASK | SELECT_MASKED
    ;

resource
    : ALL KEYSPACES                                                                   # onAllKeyspaces
    | KEYSPACE name                                                                   # onKeyspace
    | ALL TABLES IN KEYSPACE name                                                     # onAllTables
    | tableWord? qualifiedName                                                        # onTable
    | ALL ROLES                                                                       # onAllRoles
    | ROLE roleName                                                                   # onRole
    // Functions and MBeans are parsed only to be rejected with an error that names them.
    | (ALL FUNCTIONS (IN KEYSPACE name)? | FUNCTION qualifiedName signature)  # onFunctions
    | (ALL MBEANS | (MBEAN | MBEANS) STRING)                                          # onMBeans
    ;

roleName
    : name
    | STRING
    ;

roleOption
    : HASHED? PASSWORD '=' STRING
    | (LOGIN | SUPERUSER) '=' BOOLEAN
    // OPTIONS and ACCESS are parsed only to be rejected with an error that names them.
    | other = IDENTIFIER ('=' | (TO | FROM) name) term
    ;

userOptions
    : (WITH HASHED? PASSWORD STRING)? (SUPERUSER | NOSUPERUSER)?
    ;

/* Statements that are parsed only to be rejected with an error that names the feature. */
unsupported
    : (CREATE | ALTER) (OR REPLACE)? feature = (TRIGGER | FUNCTION | AGGREGATE | MATERIALIZED) .*?
    | DROP feature = TRIGGER .*?
    ;

/* ---- Terms ---- */

term
    : term '.' name                                           # field
    | term '[' term ']'                                       # element
    | term '[' from = term? '..' to = term? ']'               # slice
    | '-' term                                                # negation
    | '(' type ')' term                                       # typed
    | term sign = ('*' | '/' | '%') term                      # operation
    | term sign = ('+' | '-') term                            # operation
    | CAST '(' term AS type ')'                               # cast
    | COUNT '(' '*' ')'                                       # countsRows
    | (keyspace = name '.')? function '(' (term (',' term)*)? ')'  # call
    | '[' (term (',' term)*)? ']'                             # list
    | '{' (term (',' term)*)? '}'                             # set
    | '{' entry (',' entry)* '}'                              # map
    | '(' term (',' term)* ')'                                # tuple
    | marker                                                  # bound
    | literal                                                 # constant
    | name                                                    # columnOf
    ;

entry
    : key = term ':' value = term
    ;

function
    : name
    | TOKEN
    ;

marker
    : '?'
    | ':' name
    ;

literal
    : STRING
    | INTEGER
    | FLOAT
    | BOOLEAN
    | DURATION
    | UUID
    | HEX
    | NULL
    | NAN
    | INFINITY
    ;

type
    : (name | SET) '<' typeArgument (',' typeArgument)* '>'
    | qualifiedName
    | STRING
    ;

typeArgument
    : type
    | INTEGER
    ;

/* ---- Identifiers ---- */

qualifiedName
    : (keyspace = name '.')? own = name
    ;

name
    : IDENTIFIER
    | QUOTED_NAME
    | unreserved
    ;

unreserved
    : AGGREGATE | AGGREGATES | ALL | ANN | AS | CAST | CLUSTER | CLUSTERING | COMPACT | CONTAINS | COUNT | COUNTER | CUSTOM
    | DEFAULT | DISTINCT | EXISTS | FILTERING | FUNCTION | FUNCTIONS | GROUP | HASHED | INTERNALS | JSON | KEY | KEYS
    | KEYSPACES | LIKE | LIST | LOGIN | MASKED | MBEAN | MBEANS | NOSUPERUSER | ONLY | PARTITION | PASSWORD | PER
    | PERMISSION | PERMISSIONS | REPLACE | ROLE | ROLES | SELECT_MASKED | STATIC | STORAGE | SUPERUSER | TABLES | TIMESTAMP
    | TRIGGER | TTL | TYPE | TYPES | UNMASK | UNSET | USER | USERS | VALUES
    ;

ADD: 'ADD';
AGGREGATE: 'AGGREGATE';
AGGREGATES: 'AGGREGATES';
ALL: 'ALL';
ALLOW: 'ALLOW';
ALTER: 'ALTER';
AND: 'AND';
ANN: 'ANN';
APPLY: 'APPLY';
AS: 'AS';
ASC: 'ASC';
AUTHORIZE: 'AUTHORIZE';
BATCH: 'BATCH';
BEGIN: 'BEGIN';
BY: 'BY';
CAST: 'CAST';
CLUSTER: 'CLUSTER';
CLUSTERING: 'CLUSTERING';
COLUMNFAMILY: 'COLUMNFAMILY';
COMPACT: 'COMPACT';
CONTAINS: 'CONTAINS';
COUNT: 'COUNT';
COUNTER: 'COUNTER';
CREATE: 'CREATE';
CUSTOM: 'CUSTOM';
DEFAULT: 'DEFAULT';
DELETE: 'DELETE';
DESC: 'DESC';
DESCRIBE: 'DESCRIBE';
DISTINCT: 'DISTINCT';
DROP: 'DROP';
ENTRIES: 'ENTRIES';
EXECUTE: 'EXECUTE';
EXISTS: 'EXISTS';
FILTERING: 'FILTERING';
FROM: 'FROM';
FULL: 'FULL';
FUNCTION: 'FUNCTION';
FUNCTIONS: 'FUNCTIONS';
GRANT: 'GRANT';
GROUP: 'GROUP';
HASHED: 'HASHED';
IF: 'IF';
IN: 'IN';
INDEX: 'INDEX';
INSERT: 'INSERT';
INTERNALS: 'INTERNALS';
INTO: 'INTO';
IS: 'IS';
JSON: 'JSON';
KEY: 'KEY';
KEYS: 'KEYS';
KEYSPACE: 'KEYSPACE';
KEYSPACES: 'KEYSPACES';
LIKE: 'LIKE';
LIMIT: 'LIMIT';
LIST: 'LIST';
LOGIN: 'LOGIN';
MASKED: 'MASKED';
MATERIALIZED: 'MATERIALIZED';
MBEAN: 'MBEAN';
MBEANS: 'MBEANS';
MODIFY: 'MODIFY';
NORECURSIVE: 'NORECURSIVE';
NOSUPERUSER: 'NOSUPERUSER';
NOT: 'NOT';
NULL: 'NULL';
OF: 'OF';
ON: 'ON';
ONLY: 'ONLY';
OR: 'OR';
ORDER: 'ORDER';
PARTITION: 'PARTITION';
PASSWORD: 'PASSWORD';
PER: 'PER';
PERMISSION: 'PERMISSION';
PERMISSIONS: 'PERMISSIONS';
PRIMARY: 'PRIMARY';
RENAME: 'RENAME';
REPLACE: 'REPLACE';
REVOKE: 'REVOKE';
ROLE: 'ROLE';
ROLES: 'ROLES';
SCHEMA: 'SCHEMA';
SELECT: 'SELECT';
SELECT_MASKED: 'SELECT_MASKED';
SET: 'SET';
STATIC: 'STATIC';
STORAGE: 'STORAGE';
SUPERUSER: 'SUPERUSER';
TABLE: 'TABLE';
TABLES: 'TABLES';
TIMESTAMP: 'TIMESTAMP';
TO: 'TO';
TOKEN: 'TOKEN';
TRIGGER: 'TRIGGER';
TRUNCATE: 'TRUNCATE';
TTL: 'TTL';
TYPE: 'TYPE';
TYPES: 'TYPES';
UNLOGGED: 'UNLOGGED';
UNMASK: 'UNMASK';
UNSET: 'UNSET';
UPDATE: 'UPDATE';
USE: 'USE';
USER: 'USER';
USERS: 'USERS';
USING: 'USING';
VALUES: 'VALUES';
VIEW: 'VIEW';
WHERE: 'WHERE';
WITH: 'WITH';

NAN: '-'? 'NAN';
INFINITY: '-'? 'INFINITY';
BOOLEAN: 'TRUE' | 'FALSE';

STRING
    : '\'' (~'\'' | '\'\'')* '\''
    | '$$' .*? '$$'
    ;

QUOTED_NAME
    : '"' (~'"' | '""')+ '"'
    ;

INTEGER
    : '-'? DIGIT+
    ;

FLOAT
    : '-'? DIGIT+ '.' DIGIT+ EXPONENT?
    | '-'? DIGIT+ EXPONENT
    // "3." is a float, unless the dot starts the range operator, as in "3..5".
    | '-'? DIGIT+ '.' {_input.LA(1) != '.' || _input.LA(2) == '.'}?
    ;

HEX
    : '0X' HEX_DIGIT*
    ;

UUID
    : HEX4 HEX4 '-' HEX4 '-' HEX4 '-' HEX4 '-' HEX4 HEX4 HEX4
    ;

DURATION
    : '-'? (DIGIT+ UNIT)+
    | ISO_DURATION
    ;

fragment ISO_DURATION options { caseInsensitive = false; }
    : '-'? 'P' (DIGIT+ [YMWD])+ ('T' (DIGIT+ [HMS])+)?
    | '-'? 'P' 'T' (DIGIT+ [HMS])+
    | '-'? 'P' DIGIT DIGIT DIGIT DIGIT '-' DIGIT DIGIT '-' DIGIT DIGIT 'T' DIGIT DIGIT ':' DIGIT DIGIT ':' DIGIT DIGIT
    ;

IDENTIFIER
    : [A-Z] [A-Z0-9_]*
    ;

fragment UNIT: 'Y' | 'MO' | 'W' | 'D' | 'H' | 'M' | 'S' | 'MS' | 'US' | '\u00B5S' | 'NS';
fragment DIGIT: [0-9];
fragment HEX_DIGIT: [0-9A-F];
fragment HEX4: HEX_DIGIT HEX_DIGIT HEX_DIGIT HEX_DIGIT;
fragment EXPONENT: 'E' [+-]? DIGIT+;

WHITE_SPACE
    : [ \t\r\n]+ -> skip
    ;

/* A line comment must end with a line break. At the end of the input, it is not recognized as a comment. */
COMMENT
    : ('--' | '//') ~[\r\n]* [\r\n] -> skip
    ;

LONG_COMMENT
    : '/*' .*? '*/' -> skip
    ;

/* Matches any other character, so that the parser reports a syntax error with its position. */
UNKNOWN
    : .
    ;
