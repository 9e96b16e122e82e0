import { duration, list } from './format.js';

/** Describes faults for the timeline, the lanes and the sequence diagram. A kind that has no entry is described by its name and detail. */

/** Extracts a fault's magnitude from its detail: "20.0% on every link" becomes "20 %". */
const amount = fault => fault.detail.replace(/ on .*/, '').replace(/^([\d.]+)%$/, (_, number) => `${Number(number)}\u00a0%`);

/** Returns the texts for the start of a fault, its effect and its end. */
export function faultTexts(fault, lasts) {
  const f = { ...fault, ...fault.sides };
  const a = list(f.a);
  const b = list(f.b);
  const one = f.a.length < 2;
  const pair = one && f.b.length < 2;
  const is = one ? 'is' : 'are';
  const has = one ? `${a}’s disk` : `The disks of ${a}`;
  const partitioned = pair ? `${a} and ${b} are partitioned from each other` : `${a} ${is} partitioned from ${b}`;
  const again = pair ? `${a} and ${b} are reconnected` : `${a} ${is} reconnected to ${b}`;
  const period = lasts && `For ${lasts}`;
  const on = f.all ? '' : !f.b.length ? `of ${a} ` : `between ${f.a.length > f.b.length ? `${b} and ${a}` : `${a} and ${b}`} `;
  const some = `Affected: ${amount(f)}`;
  const texts = {
    down: [`${a} ${is} down`, '', `${a} ${is} up again`],
    crash: [`${a} ${one ? 'crashes' : 'crash'}`, lasts && `Restarted after ${lasts}`, `${a} ${one ? 'restarts' : 'restart'}`],
    partition: [partitioned, `${period || 'From now on'}, all packets are dropped and TCP retransmits`, again],
    hold: [partitioned, lasts && `Messages are held for ${lasts}, then delivered`, again],
    loss: [`Messages ${on}are dropped`, some, 'Message loss ends'],
    pause: [`${a} ${is} paused`, `${period || 'From now on'}, no messages are processed or sent`, `${a} ${one ? 'resumes' : 'resume'}`],
    delay: [`Messages ${on}are delayed`, `By ${amount(f)}`, 'The message delay ends'],
    bandwidth: [`The bandwidth ${on}is limited`, `To ${amount(f)}`, 'The bandwidth limit ends'],
    reset: [`The connections ${on}are reset`, 'Data in flight is lost, and stream sessions fail'],
    reorder: [`Messages ${on}are reordered`, some, 'Message reordering ends'],
    duplicate: [`Messages ${on}are duplicated`, some, 'Message duplication ends'],
    'corrupt-message': [`Messages ${on}are corrupted`, some, 'Message corruption ends'],
    'stuck-disk': [`${has} ${is} stuck`, period, `${has} ${one ? 'works' : 'work'} again`],
    'stuck-disk-crash': [`${has} ${one ? 'hangs' : 'hang'}`, 'All further writes are lost', `${a} is reset`],
    'corrupt-file': [`The next file from ${a} is corrupted`, 'The stored file stays intact'],
    'bit-rot': [`A file on ${a} is corrupted`, 'The corruption has not been detected yet'],
    'slow-disk': [`${has} ${is} slow`, period, `${has} ${is} back to normal speed`],
    'wrong-clock': [`The clock of ${a} is skewed`, f.detail.split(', ')[1], `The clock of ${a} is correct again`],
    'disk-full': [`${has} ${is} full`, period, `${has} ${one ? 'has' : 'have'} free space again`],
  };
  const name = f.kind.replaceAll('-', ' ');
  return texts[f.kind] ?? [`${name}: ${f.detail}`, period, `${name} ends: ${f.detail}`];
}

const SHORT = {
  crash: f => `${list(f.a)} down`,
  down: f => `${list(f.a)} down`,
  partition: f => `${list(f.a)} | ${list(f.b)} partitioned`,
  hold: f => `${list(f.a)} | ${list(f.b)} messages held`,
  loss: f => `${amount(f)} dropped`,
  delay: f => `delayed by ${amount(f)}`,
  bandwidth: f => `limited to ${amount(f)}`,
  reorder: f => `${amount(f)} reordered`,
  duplicate: f => `${amount(f)} duplicated`,
  'corrupt-message': f => `${amount(f)} corrupted`,
  pause: f => `${list(f.a)} paused`,
  'slow-disk': f => `slow disk ${list(f.a)}`,
  'stuck-disk': f => `stuck disk ${list(f.a)}`,
  'stuck-disk-crash': f => `stuck disk, then crash ${list(f.a)}`,
  'disk-full': f => `disk full ${list(f.a)}`,
  'wrong-clock': f => `clock of ${list(f.a)} ${f.detail.split(', ')[1]}`,
  'corrupt-file': f => `corrupt file from ${list(f.a)}`,
  'bit-rot': f => `bit rot on ${list(f.a)}`,
};

/** Returns the label of a fault in the lanes. */
export const faultLabel = fault => fault.moot ? `${fault.kind}: no effect`
  : (SHORT[fault.kind] ?? (f => `${f.kind.replaceAll('-', ' ')} ${f.detail}`))({ ...fault, ...fault.sides });

const NOTES = {
  crash: f => `${list(f.a)} ${f.a.length > 1 ? 'crash' : 'crashes'}`,
  partition: f => `${list(f.a)} and ${list(f.b)} partitioned for ${duration(f.end - f.start)}`,
  hold: f => `messages between ${list(f.a)} and ${list(f.b)} held for ${duration(f.end - f.start)}`,
};

/** Returns the note for a fault in the sequence diagram. */
export const faultNote = fault => NOTES[fault.kind]?.(fault) ?? `${fault.kind.replaceAll('-', ' ')}: ${fault.detail}`;
